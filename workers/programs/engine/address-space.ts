// The memory of one program. Chromium allows only about 120 WebAssembly memories in a tab, so all programs take turns in a few
// instances, and the others wait as plain bytes. A program cannot observe where it is.
import { Instance, type MemoryImage } from './instance.ts'

const maxInstances = 6
/** A heap above this is slow to copy, and leaves its instance too large to keep. */
const largeHeapBytes = 32 * 2 ** 20

/** The least recently used is first. */
const residents = new Map<AddressSpace, Instance>()
const vacant: Instance[] = []

export class AddressSpace {
  readonly #module: object
  readonly #initial: MemoryImage
  #saved: MemoryImage | undefined

  /** `initial` is not changed. */
  constructor(module: object, initial: MemoryImage) {
    this.#module = module
    this.#initial = initial
  }

  /** The instance holds this memory until another address space is entered. */
  enter(): Instance {
    let instance = residents.get(this)
    if (instance) residents.delete(this)
    else {
      if (residents.size >= maxInstances) AddressSpace.#evictOne()
      instance = vacant.pop() ?? new Instance(this.#module)
      instance.restore(this.#saved ?? this.#initial)
    }
    residents.set(this, instance)
    return instance
  }

  release(): void {
    const instance = residents.get(this)
    residents.delete(this)
    this.#saved = undefined
    if (instance && instance.view.byteLength < 2 * largeHeapBytes) vacant.push(instance)
  }

  static #evictOne(): void {
    const all = [...residents]
    const [space, instance] = all.slice(0, 3).find(([, { heapBytes }]) => heapBytes < largeHeapBytes) ?? all[0] ?? []
    if (!space || !instance) return
    space.#saved = instance.save(space.#saved)
    residents.delete(space)
    vacant.push(instance)
  }
}

// A binary heap for the scheduling queues, with lookup and removal by pod UID. Like pkg/scheduler/backend/heap.

/** Holds its own position, so that sifting needs no map lookups. */
type Slot<T> = { readonly item: T; at: number }

export class PodHeap<T extends { readonly uid: string }> {
  readonly #isBefore: (a: T, b: T) => boolean
  readonly #slots: Slot<T>[] = []
  readonly #byUid = new Map<string, Slot<T>>()

  constructor(isBefore: (a: T, b: T) => boolean) {
    this.#isBefore = isBefore
  }

  get size(): number {
    return this.#slots.length
  }

  get first(): T | undefined {
    return this.#slots[0]?.item
  }

  get(uid: string): T | undefined {
    return this.#byUid.get(uid)?.item
  }

  push(item: T): void {
    const slot = { item, at: this.#slots.length }
    this.#slots.push(slot)
    this.#byUid.set(item.uid, slot)
    this.#rise(slot)
  }

  pop(): T | undefined {
    const { first } = this
    if (first) this.remove(first.uid)
    return first
  }

  remove(uid: string): T | undefined {
    const slot = this.#byUid.get(uid)
    if (!slot) return undefined
    const last = this.#slots.pop() as Slot<T>
    this.#byUid.delete(uid)
    if (last !== slot) {
      last.at = slot.at
      this.#slots[last.at] = last
      this.#rise(last)
      this.#sink(last)
    }
    return slot.item
  }

  #swap(a: Slot<T>, b: Slot<T>): void {
    const { at } = a
    a.at = b.at
    b.at = at
    this.#slots[a.at] = a
    this.#slots[b.at] = b
  }

  #rise(slot: Slot<T>): void {
    while (slot.at > 0) {
      const parent = this.#slots[(slot.at - 1) >> 1] as Slot<T>
      if (!this.#isBefore(slot.item, parent.item)) return
      this.#swap(slot, parent)
    }
  }

  #sink(slot: Slot<T>): void {
    while (slot.at * 2 + 1 < this.#slots.length) {
      const left = this.#slots[slot.at * 2 + 1] as Slot<T>
      const right = this.#slots[slot.at * 2 + 2]
      const child = right && this.#isBefore(right.item, left.item) ? right : left
      if (!this.#isBefore(child.item, slot.item)) return
      this.#swap(slot, child)
    }
  }
}

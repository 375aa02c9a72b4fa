// The worker's side of the editor's tabs. A buffer never overwrites a command's work that the page has not seen.

import { nameOfPath } from '#common/recording/home-files.ts'
import { typedFile } from '#common/recording/typed-file.ts'
import type { DiskFile, FileAddress, FileReport, OpenFile } from '../../contract/files.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import type { Inode } from '../../os/fs/inode.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { savedName } from '../apply-text.ts'
import type { Input } from '../recorder.ts'
import { readDiskFile } from './read-disk-file.ts'
import { userFileSystem } from './user-file-system.ts'

type Located = FileAddress & Pick<OpenFile, 'otherNames'>
type Written = { readonly text: string; readonly index: number }
type Watched = Located & { readonly disk: DiskFile; readonly inode: Inode | undefined }

export class OpenFiles {
  readonly #simulation: Simulation
  /** As last reported, by the buffer's ID. */
  #watched = new Map<string, Watched>()
  /** What the editor last wrote, and with which input, by machine and name. */
  readonly #saved = new Map<string, Written>()
  /** The same for vi and nano. */
  readonly #typed = new Map<string, Written>()
  #inputCount = 0
  #unchangedAt = ''

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /** `submit` performs an input and appends it to `inputs`. */
  sync(open: readonly OpenFile[], inputs: readonly RecordedInput[], submit: (input: Input) => void): FileReport[] {
    this.#follow(inputs)
    const located = open.map((file) => ({
      ...file,
      name: this.#locate(file),
      otherNames: [file.name, ...(file.otherNames ?? [])],
    }))
    const errors = located.map((file) => this.#save(file, submit))
    this.#follow(inputs)
    const before = this.#watched
    this.#watched = new Map()
    return located.flatMap(({ id, name, machine, otherNames, isKnown, save }, index) => {
      const last = before.get(id)?.disk
      const disk = this.#read({ name, machine, otherNames }, last)
      const inode = disk.obstacle ? undefined : userFileSystem(this.#simulation, machine)?.tryLocate(name)?.inode
      this.#watched.set(id, { name, machine, otherNames, disk, inode })
      return isKnown && !save && last && isSame(last, disk) ? [] : { ...disk, id, writeError: errors[index] }
    })
  }

  /** An input says which file vi has saved only once that has happened. */
  noteTyped(input: RecordedInput | undefined, index: number): void {
    const file = typedFile(input)
    if (file && !file.name.startsWith('/')) this.#typed.set(keyOf(file), { text: file.text, index })
  }

  /** Called for each frame, so it reads the files only after something has happened on their machines. */
  hasChanges(changeCount: number): boolean {
    const watched = [...this.#watched.values()]
    const machines = [...new Set(watched.map(({ machine }) => this.#simulation.machine(machine ?? 'laptop')))]
    const state = [changeCount, machines.map((one) => [one?.disk.fs.storage.revision, one?.processes.size])].join()
    if (state === this.#unchangedAt) return false
    if (watched.some((file) => !isSame(file.disk, this.#read(file, file.disk)))) return true
    this.#unchangedAt = state
    return false
  }

  /** What was saved stays with a file that moves. */
  #read(file: Located, last?: DiskFile): DiskFile {
    const [saved, typed] = [this.#saved, this.#typed].map(
      (writes) =>
        [file.name, ...(file.otherNames ?? [])]
          .flatMap((name) => writes.get(keyOf({ ...file, name })) ?? [])
          .sort((a, b) => b.index - a.index)[0],
    )
    const disk = readDiskFile(this.#simulation, file, saved?.text, last?.text)
    return typed && typed.index > (saved?.index ?? -1) ? { ...disk, typed: typed.text } : disk
  }

  /** Follows a file that has moved. */
  #locate({ id, name, machine, otherNames = [] }: OpenFile): string {
    const fs = userFileSystem(this.#simulation, machine)
    const watched = this.#watched.get(id)
    const inode = watched?.name === name ? watched.inode : undefined
    const names = [name, ...(inode?.links ? [nameOfPath(inode.path, machine)] : watched ? [] : otherNames)]
    return names.find((one) => one.startsWith('/proc/') || fs?.access(one)) ?? name
  }

  /** Returns the reason if the write has failed. */
  #save({ name, machine, save }: OpenFile, submit: (input: Input) => void): string | undefined {
    if (!save) return undefined
    const { text, base, origin } = save
    const disk = this.#read({ name, machine })
    const hasChanged = base !== null && ![undefined, base, disk.saved].includes(disk.text)
    if (disk.text === text || disk.obstacle || disk.isLocked || hasChanged) return undefined
    try {
      submit({ type: 'save', name, text, ...(machine && { machine }), ...origin })
      return undefined
    } catch (error) {
      return (error as Error).message
    }
  }

  #follow(inputs: readonly RecordedInput[]): void {
    for (const input of inputs.slice(this.#inputCount)) {
      const index = this.#inputCount++
      this.noteTyped(input, index)
      if (input.type === 'save') this.#saved.set(keyOf(input), { text: input.text, index })
      if (input.type === 'apply') this.#saved.set(keyOf({ name: savedName(input) }), { text: input.text, index })
    }
  }
}

function keyOf({ name, machine = '' }: FileAddress): string {
  return `${machine}:${name}`
}

function isSame(one: DiskFile, other: DiskFile): boolean {
  return (
    (['name', 'text', 'obstacle', 'saved', 'typed', 'isLocked'] as const).every((key) => one[key] === other[key]) &&
    JSON.stringify(one.project) === JSON.stringify(other.project)
  )
}

// Keeps buffers and their files in step: it sends what was typed, and applies `reconcile` to each of the worker's reports.

import { createStore } from 'zustand/vanilla'
import { checksumOf } from '#common/lesson/checksum.ts'
import { lastPart } from '#common/recording/home-files.ts'
import { isUnreadDraft } from '#common/recording/unread-drafts.ts'
import type { FileReport, FilesApi, OpenFile } from '#workers/contract/files.ts'
import type { RecordedInput, SaveOrigin } from '#workers/contract/recording.ts'
import type { Buffers } from './buffers.ts'
import type { FileBuffer } from './file-buffer.ts'
import { freeName } from './file-buffer.ts'
import { type KnownFile, reconcile } from './reconcile.ts'
import { type Save, savesIn, undoneSaves } from './undone-saves.ts'

export type SyncedFile = KnownFile & Pick<FileReport, 'writeError'> & Pick<OpenFile, 'otherNames'>

/** Whether the buffer has text that the next command should find in its file. */
export function isUnsaved({ text, phase, original }: FileBuffer, file: SyncedFile | undefined): boolean {
  return original === undefined && !phase && file !== undefined && text !== (file.sent ?? file.text)
}

export class FileSync {
  /** By the buffer's ID. */
  readonly files = createStore<Readonly<Record<string, SyncedFile | undefined>>>(() => ({}))
  readonly #buffers: Buffers
  readonly #send: FilesApi['syncFiles']
  /** For each new buffer, the names that were in use. */
  readonly #takenNames = new Map<string, readonly { readonly name: string }[]>()
  /** Reports from before the run was replaced are dropped. */
  #generation = 0
  #inputs: readonly RecordedInput[] = []
  /** What Undo has taken out of the run. A file that is not open has no buffer that would save it again. */
  #undone: readonly Save[] = []
  /** The texts that 1.0 brought along from another cluster. Saving one again after Undo must not put it into links. */
  readonly #unreadDrafts = new Set<string>()

  constructor(buffers: Buffers, send: FilesApi['syncFiles']) {
    this.#buffers = buffers
    this.#send = send
  }

  /** Whether every buffer has been compared with its file in this run. */
  get isCurrent(): boolean {
    return this.#open.every((buffer) => this.#isKnown(buffer))
  }

  /** Call when the run is replaced by another version of itself. */
  rewind(): void {
    this.#generation++
    this.files.setState((files) =>
      Object.fromEntries(Object.entries(files).map(([id, file]) => [id, file && { ...file, isRewound: true }])),
    )
  }

  /** Call when an unrelated run opens. */
  reset(): void {
    this.#generation++
    this.#inputs = []
    this.#unreadDrafts.clear()
    this.#undone = []
    this.files.setState({}, true)
  }

  /** Call with the run's inputs after each new one, and when the run has opened. */
  followInputs(inputs: readonly RecordedInput[], hasOpened = false): void {
    if (hasOpened) {
      const undone = undoneSaves([...savesIn(this.#inputs), ...this.#undone], savesIn(inputs))
      // Undo does restore a machine's configuration. What was typed into it can be reopened.
      for (const { name, text } of undone.filter(({ isOutsideHome }) => isOutsideHome))
        this.#buffers.setAside({ id: '', name: lastPart(name), text, example: '', kept: true, line: 1, column: 1 })
      this.#undone = undone.filter(({ isOutsideHome }) => !isOutsideHome)
      for (const { text } of inputs.filter(isUnreadDraft)) this.#unreadDrafts.add(text)
    }
    this.#inputs = inputs
  }

  /** Asks until every buffer is current, which takes more than one round only if a name is in use. */
  async refresh(): Promise<void> {
    const generation = this.#generation
    do await this.#exchange([])
    while (!this.isCurrent && generation === this.#generation)
  }

  /** Sends the unsaved buffers at once, so that an input that is sent next finds them. Undefined if there are none. */
  save(isWanted: (buffer: FileBuffer) => boolean = () => true): Promise<void> | undefined {
    const unsaved = this.#open.filter((buffer) => {
      const file = this.files.getState()[buffer.id]
      return (
        this.#isKnown(buffer) && isUnsaved(buffer, file) && !file?.hasConflict && !file?.obstacle && isWanted(buffer)
      )
    })
    const isOpen = (save: Save): boolean =>
      this.#open.some(
        ({ id, name, machine }) =>
          machine === save.machine && [name, ...(this.files.getState()[id]?.otherNames ?? [])].includes(save.name),
      )
    const closed = this.#undone
      .filter((save) => !isOpen(save))
      .map(
        ({ name, machine, text }): OpenFile => ({
          id: `${machine}/${name}`,
          name,
          machine,
          isKnown: false,
          save: { text, base: null },
        }),
      )
    this.#undone = []
    return unsaved.length + closed.length > 0 ? this.#exchange(unsaved, closed) : undefined
  }

  /** Ends a conflict. The text that loses can be reopened. */
  choose(buffer: FileBuffer, winner: 'buffer' | 'file'): void {
    const { text = '' } = this.files.getState()[buffer.id] ?? {}
    this.#buffers.replace(buffer.id, winner === 'file' ? text : buffer.text)
    this.#buffers.update(buffer.id, { base: checksumOf(text) })
    this.#buffers.setAside(winner === 'file' ? buffer : { ...buffer, text })
    this.#change(buffer.id, { hasConflict: false })
  }

  /** Gives up what was typed. The buffer shows its file until the next edit. */
  revert(id: string): void {
    this.#change(id, { isRewound: true })
    this.#buffers.update(id, { phase: 'following' })
  }

  get #open(): readonly FileBuffer[] {
    return this.#buffers.store.getState().files.filter(({ original }) => original === undefined)
  }

  #originOf({ text, kept }: FileBuffer): SaveOrigin {
    return this.#unreadDrafts.has(text) ? { isCarried: true } : kept ? {} : { isExample: true }
  }

  #isKnown({ id, name, phase }: FileBuffer): boolean {
    const file = this.files.getState()[id]
    return file?.name === name && !file.isRewound && phase !== 'new'
  }

  #change(id: string, change: Partial<SyncedFile>): void {
    this.files.setState(({ [id]: file }) => ({ [id]: file && { ...file, ...change } }))
  }

  async #exchange(unsaved: readonly FileBuffer[], closed: readonly OpenFile[] = []): Promise<void> {
    const generation = this.#generation
    const open = this.#open.map((buffer): OpenFile => {
      const { id, name, machine, text } = buffer
      const file = this.files.getState()[id]
      const save = unsaved.includes(buffer) ? { text, base: file?.text, origin: this.#originOf(buffer) } : undefined
      if (save) this.#change(id, { sent: text })
      return {
        id,
        name,
        machine,
        save,
        isKnown: this.#isKnown(buffer),
        otherNames: file?.name === name ? file.otherNames : undefined,
      }
    })
    const reports = await this.#send([...open, ...closed])
    if (generation !== this.#generation) return
    const { files } = this.#buffers.store.getState()
    for (const report of reports) {
      const asked = open.find(({ id }) => id === report.id)
      const buffer = this.#open.find(
        ({ id, name }) => id === report.id && (name === asked?.name || name === report.name),
      )
      if (buffer) this.#take(buffer, report, asked?.save?.text)
    }
    if (files !== this.#buffers.store.getState().files) this.#buffers.save()
  }

  #take(buffer: FileBuffer, now: FileReport, sent: string | undefined): void {
    const { id, name } = buffer
    const last = this.files.getState()[id]
    const before = last?.name === name ? last : undefined
    const resolution = reconcile(buffer, before, now)
    const { files } = this.#buffers.store.getState()
    if (resolution.type === 'name-taken') {
      const taken = [...(this.#takenNames.get(id) ?? []), { name }]
      this.#takenNames.set(id, taken)
      // No name is free in a directory that cannot be read.
      const wanted = now.obstacle === 'unreadable' && taken.length > 1 ? undefined : (taken[0]?.name ?? name)
      this.#buffers.update(id, wanted ? { name: freeName(wanted, [...files, ...taken]) } : { phase: undefined })
      return
    }
    this.#takenNames.delete(id)
    this.files.setState({
      [id]: {
        ...now,
        hasConflict: resolution.type === 'conflict',
        sent: before?.isRewound || before?.sent === sent ? undefined : before?.sent,
        otherNames: now.name === name ? before?.otherNames : [name, ...(before?.otherNames ?? [])],
      },
    })
    // The tab of the file that a move has replaced shows the text now.
    if (now.name !== name && files.some((other) => other.name === now.name)) {
      this.#buffers.close(id)
      return
    }
    const isShown = resolution.type === 'show'
    const text = isShown ? resolution.text : buffer.text
    const base = isShown && now.text !== undefined ? checksumOf(now.text) : buffer.base
    const phase = resolution.type === 'deleted' ? 'deleted' : buffer.phase === 'following' ? 'following' : undefined
    if (text !== buffer.text || base !== buffer.base || phase !== buffer.phase || now.name !== name)
      this.#buffers.update(id, { name: now.name, text, base, phase, kept: buffer.kept || text !== buffer.text })
  }
}

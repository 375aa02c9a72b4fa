// The open cluster's tabs, each a buffer on a file or on a live object. Edits are never lost: closed buffers can be reopened, and an
// example never replaces edited text.
import { createStore } from 'zustand/vanilla'
import { useLesson } from '../lessons/lesson.ts'
import { type FileBuffer, fileName, freeName, isWorthKeeping, noFiles, type SavedFiles } from './file-buffer.ts'
import { withLineEndings } from './line-endings.ts'

type FilesState = SavedFiles & {
  /** Counts the clusters, so that a slow read can tell that another has opened. */
  readonly generation: number
  /** Whether an editor that has never had a tab opens on an example. */
  readonly wantsExample: boolean
}

type NewBuffer = Pick<FileBuffer, 'name' | 'text'> & Partial<Omit<FileBuffer, 'id'>>

export type Buffers = ReturnType<typeof createBuffers>

const closedLimit = 10

export function activeBuffer({ files, active }: SavedFiles): FileBuffer | undefined {
  return files.find(({ id }) => id === active)
}

/** `machine` is where the user works now. */
export function createBuffers(newId: () => string, machine: () => string | undefined = () => undefined) {
  const store = createStore<FilesState>(() => ({ ...noFiles, generation: 0, wantsExample: true }))
  let saved: SavedFiles = noFiles
  let onSave: ((files: SavedFiles) => boolean) | undefined
  let isStored = false

  const set = (next: Partial<SavedFiles>): void => store.setState(next)
  const find = (id: string): FileBuffer | undefined => store.getState().files.find((file) => file.id === id)
  const save = (): void => {
    const { files, active, closed } = store.getState()
    if (!onSave || (files === saved.files && active === saved.active && closed === saved.closed)) return
    saved = { files, active, closed }
    isStored = onSave(saved)
  }
  const update = (id: string, change: Partial<Omit<FileBuffer, 'id'>>): void =>
    set({ files: store.getState().files.map((file) => (file.id === id ? { ...file, ...change } : file)) })
  const select = (id: string): string => {
    if (find(id)) set({ active: id })
    save()
    return id
  }
  const insert = (file: NewBuffer, isReplaced?: (other: FileBuffer) => boolean): string => {
    const files = store.getState().files.filter((other) => !isReplaced?.(other))
    const created = {
      example: '',
      kept: true,
      line: 1,
      column: 1,
      ...file,
      id: newId(),
      name: freeName(file.name, files),
    }
    set({ files: [...files, created], active: created.id })
    return select(created.id)
  }
  const withClosed = (file: FileBuffer): readonly FileBuffer[] => {
    const { closed } = store.getState()
    if (!isWorthKeeping(file)) return closed
    const all = [file, ...closed.filter(({ name, text }) => name !== file.name || text !== file.text)]
    // A file that was only looked at must not displace a draft.
    const dropped = all.findLast(({ isViewed }) => isViewed) ?? all.at(-1)
    return all.length > closedLimit ? all.filter((one) => one !== dropped) : all
  }
  /** Makes `text` the user's own, so that it is written to the file. */
  const replace = (id: string, text: string): void =>
    update(id, {
      text,
      kept: true,
      isViewed: undefined,
      phase: find(id)?.phase === 'new' ? 'new' : undefined,
    })

  return {
    store,
    save,
    update,
    select,
    replace,
    /** Whether the latest save will outlast the tab. */
    isStored: (): boolean => isStored,
    /** Sets what stores the tabs, and returns whether it has. A figure has nothing that does. */
    onSave(listener: typeof onSave): void {
      onSave = listener
    },
    /** Shows another cluster's tabs. */
    enter(files: SavedFiles, wantsExample = false): void {
      saved = files
      store.setState(({ generation }) => ({ ...files, generation: generation + 1, wantsExample }))
    },
    /** Takes an editor's text; `save` persists it, and the editor calls that shortly afterward and before the page unloads. */
    edit(id: string, edited: string): void {
      const file = find(id)
      const text = withLineEndings(file?.text ?? '', edited)
      if (file && file.text !== text) replace(id, text)
    },
    moveCursor(id: string, line: number, column: number): void {
      update(id, { line, column })
    },
    /** An applied file stays, even when its text is an example's. */
    keep(id: string): void {
      update(id, { kept: true })
      save()
    },
    /** Points a buffer to a new file. Its former file, if any, stays. */
    rename(id: string, name: string): void {
      const others = store.getState().files.filter((file) => file.id !== id)
      update(id, { name: freeName(fileName(name), others), kept: true, phase: 'new' })
      save()
    },
    /** Opens a buffer for a new file. */
    add: (name: string, text: string): string =>
      insert({ machine: machine(), name: fileName(name), text, phase: 'new' }),
    /** Opens a buffer on a path, or selects the one that is open. */
    open(file: NewBuffer): string {
      const { files } = store.getState()
      const same = files.find(({ name }) => name === file.name)
      if (same && same.original === undefined) return select(same.id)
      if (same) update(same.id, { name: freeName(same.name, files) })
      return insert(file)
    },
    /** Opens a live object. It takes the place of an earlier such tab that holds no edit of its own. */
    openLive: (name: string, text: string, original: string): string =>
      insert(
        { name: fileName(name), text, original },
        (file) =>
          file.original !== undefined && (file.text === text || (file.name === name && file.text === file.original)),
      ),
    /** Opens an example, in place of the one shown if that is unedited. */
    openExample(example: string, text: string): string {
      const { files, active } = store.getState()
      const same = files.find((file) => file.example === example && file.text === text && file.phase !== 'deleted')
      if (same) return select(same.id)
      const file = { name: example, machine: machine(), text, example, kept: false, phase: 'new' } as const
      return insert(file, ({ id, kept }) => id === active && !kept)
    },
    close(id: string): void {
      const { files, active } = store.getState()
      const file = find(id)
      if (!file) return
      const rest = files.filter((other) => other !== file)
      const next = id === active ? (rest[Math.min(files.indexOf(file), rest.length - 1)]?.id ?? '') : active
      set({ files: rest, active: next, closed: withClosed(file) })
      save()
    },
    /** Lists a version that is about to be replaced among the closed buffers. */
    setAside(file: FileBuffer): void {
      set({ closed: withClosed({ ...file, id: newId(), kept: true, isViewed: undefined, phase: 'new' }) })
      save()
    },
    dropClosed(id: string): void {
      set({ closed: store.getState().closed.filter((file) => file.id !== id) })
      save()
    },
    /** If the file has another text by now, the buffer gets another name. */
    reopen(id: string): void {
      const { files, closed } = store.getState()
      const file = closed.find((candidate) => candidate.id === id)
      if (!file) return
      const again = { ...file, name: freeName(file.name, files), phase: 'new', replacedOn: undefined } as const
      const same = files.find(({ name, text }) => name === file.name && text === file.text)
      set({
        files: same ? files : [...files, again],
        active: same?.id ?? id,
        closed: closed.filter((other) => other !== file),
      })
      save()
    },
  }
}

export const buffers = createBuffers(
  () => `${Date.now().toString(36)}-${Math.random().toString(36).slice(2, 8)}`,
  () => useLesson.getState().login,
)

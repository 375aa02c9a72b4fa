// Connects the editor's buffers to the cluster's worker.
import { useConnection } from '../../state/cluster/connection.ts'
import { buffers } from '../../state/files/buffers.ts'
import { type FileBuffer, fileName } from '../../state/files/file-buffer.ts'
import { FileSync } from '../../state/files/file-sync.ts'
import { pageLayout } from '../../state/mode/use-can.ts'
import { offerPart } from '../../state/storage/page-view.ts'
import { connection, isOpening, onInput, setFileSaver, snapshot } from '../commands.ts'
import { onFileChanges } from '../connection.ts'
import { onNewTerminalOutput } from '../terminal-output.ts'

export const fileSync: FileSync = new FileSync(buffers, (open) => {
  for (const { name, machine, save } of open)
    if (save)
      connection().expect({
        type: 'save',
        name,
        text: save.text,
        ...save.origin,
        ...(machine && { machine }),
      })
  fileSync.followInputs(snapshot().inputs)
  return connection().api().syncFiles(open)
})

let refreshing: Promise<void> | undefined
let holds = 0
let isConnected = false

/** Brings the tabs up to date with their files. A stopped worker has a notice of its own. */
export function refreshFiles(): Promise<void> {
  if (isOpening()) return Promise.resolve()
  const own = fileSync
    .refresh()
    .catch(() => undefined)
    .finally(() => {
      if (refreshing === own) refreshing = undefined
    })
  refreshing = own
  return own
}

/** Writes the changed buffers to their files. Every input does that by itself. */
export async function saveFiles(isWanted?: (buffer: FileBuffer) => boolean): Promise<void> {
  if (!fileSync.isCurrent) await refreshFiles()
  const saving = send(isWanted)
  if (saving)
    await Promise.all([
      saving,
      connection()
        .keep()
        .catch(() => undefined),
    ])
}

/** Saves nothing during `work`. A hand-in is not verified if a file was written during a set-up. */
export function withoutSaving<T>(work: Promise<T>): Promise<T> {
  holds++
  return work.finally(() => holds--)
}

function send(isWanted?: (buffer: FileBuffer) => boolean): Promise<void> | undefined {
  return isOpening() || holds > 0 ? undefined : fileSync.save(isWanted)?.catch(() => undefined)
}

export function connectFiles(): void {
  if (isConnected) return
  isConnected = true
  const catchUp = (): Promise<void> | undefined => refreshing ?? (fileSync.isCurrent ? undefined : refreshFiles())
  // A replayed `code` must not open a tab that the user has closed.
  let hasTyped = false
  let opening = Promise.resolve()
  setFileSaver({
    catchUp: () => (fileSync.isCurrent ? undefined : catchUp()),
    // Apply writes its own file, so that the run holds the text once.
    send: (input) => void send(({ name }) => input?.type !== 'apply' || input.savesTo !== name),
    follow: (inputs) => fileSync.followInputs(inputs),
  })
  useConnection.subscribe(({ connection: now }, before) => {
    if (now === before.connection) return
    if (!isOpening()) {
      fileSync.followInputs(snapshot().inputs, true)
      // Puts back the closed files. A lesson may be about to run a set-up, so there they wait for the next command.
      return void (pageLayout().instructions ? catchUp() : saveFiles(() => false))
    }
    hasTyped = false
    refreshing = undefined
    fileSync.rewind()
  })
  buffers.store.subscribe(() => queueMicrotask(() => void catchUp()))
  onFileChanges(() => void (refreshing ?? refreshFiles()))
  onInput(() => {
    hasTyped = true
    fileSync.followInputs(snapshot().inputs)
  })
  onNewTerminalOutput(({ opensFile }) => {
    if (!opensFile || !hasTyped) return
    // In turn, so that the tabs have the order of the operands.
    opening = opening
      .then(async () => (await import('./open-paths.ts')).openFromTerminal(opensFile))
      .catch(() => undefined)
  })
  offerPart('tabs', {
    read: () => {
      const { files, active } = buffers.store.getState()
      const onLaptop = files.filter(
        ({ original, machine, phase }) => original === undefined && !machine && phase !== 'deleted',
      )
      return { names: onLaptop.map(({ name }) => name), active: onLaptop.find(({ id }) => id === active)?.name ?? '' }
    },
    show: (tabs) => void import('./open-paths.ts').then(({ openTabs }) => openTabs(tabs)),
  })
  offerPart('file', {
    read: () => undefined,
    show: ({ name, text }) => {
      const same = buffers.store.getState().files.find((file) => file.name === name)
      if (same && same.text !== text) buffers.add(name, text)
      else buffers.open({ name: fileName(name), text })
    },
  })
  void catchUp()
}

// Opens files of the simulated machine in the editor.
import { checksumOf } from '#common/lesson/checksum.ts'
import { nameOfPath } from '#common/recording/home-files.ts'
import type { TerminalOutput } from '#workers/contract/terminal.ts'
import { filesText } from '../../i18n/panels/files.ts'
import { textOf } from '../../i18n/text.ts'
import { activeBuffer, buffers } from '../../state/files/buffers.ts'
import { showFileTree, showSource } from '../../state/input/editor.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { can } from '../../state/mode/use-can.ts'
import { showWarning } from '../../state/storage/page-problems.ts'
import type { TabsView } from '../../state/storage/page-view.ts'
import { showPanel } from '../../state/workspace.ts'
import { filesApi } from '../commands.ts'

/** A missing file opens empty. Returns why the file does not open, if so. */
export async function openPath(name: string): Promise<string | undefined> {
  const machine = useLesson.getState().login
  const { text, obstacle } = (await filesApi().readFiles([{ name, machine }]))[0] ?? {}
  if (obstacle) return textOf(filesText).obstacles[obstacle](name)
  // A mistyped name must not create a file.
  buffers.open({
    name,
    machine,
    text: text ?? '',
    base: checksumOf(text ?? ''),
    isViewed: true,
    phase: text === undefined ? 'following' : undefined,
  })
  return undefined
}

export async function openFromTerminal({
  machine,
  path,
  isDirectory,
}: NonNullable<TerminalOutput['opensFile']>): Promise<void> {
  const text = textOf(filesText)
  const { login } = useLesson.getState()
  if (!can('choosePanels')) return showWarning(text.noEditor)
  if (machine !== (login ?? 'laptop')) return showWarning(text.otherMachine(login ?? 'laptop', machine))
  const name = nameOfPath(path, login)
  const refusal = !isDirectory ? await openPath(name) : name.startsWith('/') && text.outsideHome(name)
  if (refusal) return showWarning(refusal)
  // The editor takes the focus, or else the text that is pasted next would run as commands.
  if (isDirectory) showFileTree(name)
  else showSource(name, activeBuffer(buffers.store.getState())?.line ?? 1)
  showPanel('right', 'editor')
}

/** Opens the tabs that a run was saved with. */
export async function openTabs({ names, active }: TabsView): Promise<void> {
  const { generation } = buffers.store.getState()
  const files = await filesApi().readFiles(names.map((name) => ({ name })))
  if (generation !== buffers.store.getState().generation) return
  // A figure can load another run under its open tabs.
  for (const { id, name, isViewed } of buffers.store.getState().files) {
    const text = files.find((file) => file.name === name)?.text
    if (isViewed && text !== undefined) buffers.update(id, { text })
  }
  for (const { name, text } of [...files, ...files.filter((file) => file.name === active)])
    if (text !== undefined) buffers.open({ name, text, base: checksumOf(text), isViewed: true })
}

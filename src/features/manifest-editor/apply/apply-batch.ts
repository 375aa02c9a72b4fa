// Applies several files with one kubectl command, so that they count as one application and as one step of Undo.
import { quoteListedPath } from '#common/lesson/shell-quote.ts'
import { exec, play } from '#src/bridge/commands.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import { openView } from '#src/state/views/shown-view.ts'
import { changeWorkspace } from '#src/state/workspace.ts'

import { comesFirst } from '../file-command.ts'

/** The map then shows the result, with what was rejected among its problems. */
export async function applyBatch(files: readonly FileBuffer[]): Promise<void> {
  const ordered = files.toSorted((a, b) => Number(comesFirst.test(b.text)) - Number(comesFirst.test(a.text)))
  await applyAndShow(`kubectl apply ${ordered.map(({ name }) => `-f ${quoteListedPath(name)}`).join(' ')}`)
}

export async function applyAndShow(line: string): Promise<void> {
  openView('app')
  changeWorkspace({ phone: 'diagram' })
  await Promise.all([exec(line), play()])
}

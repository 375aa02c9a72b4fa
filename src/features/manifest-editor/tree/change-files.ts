// Creates, renames and deletes. Each rejects with a message for the user, and none replaces a file.
import { summaryOf } from '#src/actions/receipt.ts'
import { runAction, useReceipts } from '#src/actions/run-action.ts'
import { filesApi, isOpening, opened } from '#src/bridge/commands.ts'
import { refreshFiles } from '#src/bridge/files/connect-files.ts'
import { fileTreeText } from '#src/i18n/panels/file-tree.ts'
import { textOf } from '#src/i18n/text.ts'
import { buffers } from '#src/state/files/buffers.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import type { FileAddress } from '#workers/contract/files.ts'
import { mkdirLine, moveLine, onMachine, parseName, removeLine } from './file-lines.ts'

/** Like the next two, it returns the name as it is stored. */
export async function createFile(typed: string, machine: string | undefined): Promise<string> {
  const name = await unusedName(typed, machine)
  closeDeletedTab(name)
  buffers.add(name, '')
  return name
}

export async function createFolder(typed: string, machine: string | undefined): Promise<string> {
  const name = await unusedName(typed.replace(/\/$/, ''), machine)
  await run(textOf(fileTreeText).newFolder, mkdirLine(name), machine)
  return name
}

export async function renameFile(from: FileAddress | FileBuffer, typed: string): Promise<string> {
  if (typed === from.name || parseName(typed) === from.name) return from.name
  const name = await unusedName(typed, from.machine)
  closeDeletedTab(name)
  if ('id' in from && (from.original !== undefined || from.phase === 'new' || !(await exists(from))))
    buffers.rename(from.id, name)
  else await run(textOf(fileTreeText).rename, moveLine(from.name, name), from.machine)
  return name
}

export function deleteFile({ name, machine }: FileAddress, isDirectory: boolean): Promise<void> {
  return run(textOf(fileTreeText).remove, removeLine(name, isDirectory), machine)
}

async function unusedName(typed: string, machine: string | undefined): Promise<string> {
  const text = textOf(fileTreeText)
  const name = parseName(typed)
  if (name === undefined) throw new Error(text.invalidName)
  if (isOpening()) await opened()
  const hasTab = buffers.store.getState().files.some((file) => file.name === name && file.phase !== 'deleted')
  if (hasTab || (await exists({ name, machine }))) throw new Error(text.exists(name))
  return name
}

/** Frees its name. Its text can be reopened. */
function closeDeletedTab(name: string): void {
  const tab = buffers.store.getState().files.find((file) => file.name === name)
  if (tab) buffers.close(tab.id)
}

async function exists({ name, machine }: FileAddress): Promise<boolean> {
  const [file] = await filesApi().readFiles([{ name, machine }])
  return file?.text !== undefined || (file?.obstacle !== undefined && file.obstacle !== 'unreadable')
}

async function run(label: string, line: string, machine: string | undefined): Promise<void> {
  const key = `files ${line}`
  await runAction(key, { name: 'files', label, line: onMachine(line, machine) })
  // The command's output may come with the next frame.
  while (useReceipts.getState()[key]?.state === 'running')
    await new Promise<void>((resolve) => {
      const stop = useReceipts.subscribe(() => {
        stop()
        resolve()
      })
    })
  const receipt = useReceipts.getState()[key]
  if (receipt?.state === 'failed') throw new Error(summaryOf(receipt.output.map(({ text }) => text).join(''), false))
  await refreshFiles()
}

// Saves files to the user's disk. Each function returns what was left out, or ''.
import { someOf } from '#common/download/skipped-files.ts'
import { lastPart } from '#common/recording/home-files.ts'
import { filesApi, isOpening, opened } from '#src/bridge/commands.ts'
import { saveFiles } from '#src/bridge/files/connect-files.ts'
import { fileTreeText } from '#src/i18n/panels/file-tree.ts'
import { textOf } from '#src/i18n/text.ts'
import { buffers } from '#src/state/files/buffers.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import { saveFile } from '#src/ui/save-file.ts'
import type { FileAddress } from '#workers/contract/files.ts'
import { zipFiles, zipName } from './zip-files.ts'

/** A buffer needs no worker, so it can be rescued from a run that has stopped. */
export async function downloadFile(file: FileAddress | FileBuffer): Promise<string> {
  const content =
    'id' in file ? file.text : (await filesApi().exportFiles(file)).find(({ name }) => name === file.name)?.content
  if (content === undefined) return textOf(fileTreeText).notExported(file.name)
  // With a type for text, the browser would add an extension to a Dockerfile.
  saveFile(new Blob([content as BlobPart], { type: 'application/octet-stream' }), lastPart(file.name))
  return ''
}

export async function downloadDirectory(directory: FileAddress): Promise<string> {
  const text = textOf(fileTreeText)
  if (isOpening()) await opened()
  await saveFiles()
  const files = await filesApi().exportFiles(directory)
  const drafts = buffers.store.getState().files.filter(({ phase, isViewed }) => phase !== 'deleted' && !isViewed)
  const { zip, credentials, unread } = zipFiles(directory.name, files, drafts)
  if (zip) saveFile(new Blob([zip as BlobPart], { type: 'application/zip' }), `${zipName(directory.name)}.zip`)
  const sentences = [
    !zip && text.nothingToDownload,
    credentials.length > 0 && text.credentials(someOf(credentials)),
    unread.length > 0 && text.notExported(someOf(unread)),
  ]
  return sentences.filter(Boolean).join(' ')
}

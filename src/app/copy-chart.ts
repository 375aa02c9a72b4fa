// Copies a chart directory or archive to the laptop's home directory.
import { zipSync } from 'fflate'
import { limits } from '../../recording/limits.ts'
import { putFile } from '../bridge/commands.ts'
import { setRunNotice } from '../state/session.ts'

const maxFiles = 2000
const maxUnpackedBytes = 32 * 2 ** 20
/** What fits into one input of a saved run as base64. */
const maxPackedBytes = (limits.inputLength / 4) * 3

export async function copyChart(source: File | FileSystemDirectoryEntry): Promise<void> {
  const { name } = source
  const tooLarge = (): void => setRunNotice({ type: 'chart', name, outcome: 'too-large' })
  if (source instanceof File) {
    if (source.size > maxPackedBytes) return tooLarge()
    await putFile(name, base64Of(new Uint8Array(await source.arrayBuffer())))
    return setRunNotice({ type: 'chart', name, outcome: 'chart' })
  }
  const files = new Map<string, File>()
  await collect(source, '', files)
  const isChart = files.has('Chart.yaml')
  // The lesson player opens these.
  if (!isChart && [...files.keys()].some((path) => /(^|\/)(index|structure)\.json$/.test(path))) return
  if (files.size > maxFiles || [...files.values()].reduce((sum, { size }) => sum + size, 0) > maxUnpackedBytes)
    return tooLarge()
  const contents = await Promise.all(
    [...files].map(async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())] as const),
  )
  const zip = zipSync(Object.fromEntries(contents))
  if (zip.length > maxPackedBytes) return tooLarge()
  await putFile(`${name}/`, base64Of(zip))
  setRunNotice({ type: 'chart', name, outcome: isChart ? 'chart' : 'directory' })
}

async function collect(directory: FileSystemDirectoryEntry, prefix: string, files: Map<string, File>): Promise<void> {
  const reader = directory.createReader()
  while (files.size <= maxFiles) {
    const entries = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    if (entries.length === 0) return
    for (const entry of entries) {
      if (entry.name === '.git') continue
      if (entry.isDirectory) await collect(entry as FileSystemDirectoryEntry, `${prefix}${entry.name}/`, files)
      else
        files.set(
          prefix + entry.name,
          await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
        )
    }
  }
}

function base64Of(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
}

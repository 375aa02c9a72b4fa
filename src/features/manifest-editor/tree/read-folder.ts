// Reads a directory or a zip from the user's disk, and packs it into one input of the run.

import { type ZippableFile, zipSync } from 'fflate'
import { folderLimits, isSkippable } from '#common/download/skipped-files.ts'
import { checkCourseSize } from '#common/lesson/archive.ts'
import { decodeBytesLossy } from '#common/lesson/decode-bytes.ts'
import { unzipFiles } from '#common/lesson/unzip.ts'
import { limits } from '#common/recording/limits.ts'
import type { DiskItem } from './disk-item.ts'

type Listing = (readonly [path: string, content: Blob])[]
type Folder = { readonly name: string; readonly files: Listing }

/** Pictures count too, until they are left out. */
const maxListedFiles = 10 * folderLimits.files
/** What fits into one input of a saved run as base64. */
const maxPackedBytes = (limits.inputLength / 4) * 3
const executable = 'application/x-executable'
const ignored = /(^|\/)(\.git|__MACOSX|\.DS_Store|Thumbs\.db)(\/|$)/

/** A zip that holds only one directory is that directory. */
export async function readFolder(item: DiskItem): Promise<Folder> {
  const files = (await list(item))
    .filter(([path]) => !ignored.test(path))
    .map(([path, content]) => [path.normalize(), content] as const)
  if (!(item instanceof File)) return { name: item.name, files }
  const [top = ''] = files[0]?.[0].split('/') ?? []
  return top !== '' && files.every(([path]) => path.startsWith(`${top}/`))
    ? { name: top, files: files.map(([path, content]) => [path.slice(top.length + 1), content]) }
    : { name: item.name.replace(/(?<=.)\.zip$/i, ''), files }
}

export function isChart({ files }: Folder): boolean {
  return files.some(([path]) => path === 'Chart.yaml')
}

/** Other projects have such names too, as in `locales/index.json`. A malformed lesson counts, so that its error is reported. */
export async function isLesson(folder: Folder): Promise<boolean> {
  const marker = isChart(folder) ? /^index\.json$/ : /(^|\/)(index|structure)\.json$/
  for (const [path, content] of folder.files) {
    if (!marker.test(path) || path.includes('node_modules/')) continue
    const text = decodeBytesLossy(new Uint8Array(await content.arrayBuffer()))
    const keys = path.endsWith('structure.json') ? /"items"\s*:\s*\[/ : /"details"\s*:\s*\{.*"text"\s*:|"imageid"\s*:/s
    if (keys.test(text) || (!path.includes('/') && text.includes('"title"'))) return true
  }
  return false
}

/** The listing has stopped at its limit, elsewhere than in the `node_modules` that comes last. */
export function isCutShort({ files }: Folder): boolean {
  return files.length > maxListedFiles && !files.at(-1)?.[0].startsWith('node_modules/')
}

/** Leaves out pictures and large files if it has to. Undefined if the rest still exceeds a limit. */
export async function packFolder({ files }: Folder): Promise<{ zip: Uint8Array; skipped: string[] } | undefined> {
  if (files.length > maxListedFiles) return undefined
  const whole = await pack(files)
  if (whole) return { zip: whole, skipped: [] }
  const rest = files.filter(([path, { size }]) => !isSkippable(path, size))
  const zip = rest.length > 0 ? await pack(rest) : undefined
  return zip && { zip, skipped: files.filter(([path, { size }]) => isSkippable(path, size)).map(([path]) => path) }
}

async function pack(files: Listing): Promise<Uint8Array | undefined> {
  const totalBytes = files.reduce((sum, [, { size }]) => sum + size, 0)
  if (files.length > folderLimits.files || totalBytes > folderLimits.unpackedBytes) return undefined
  const contents = await Promise.all(
    files.map(
      async ([path, file]) =>
        [
          path,
          [
            new Uint8Array(await file.arrayBuffer()),
            file.type === executable ? { os: 3, attrs: 0o100755 * 2 ** 16 } : {},
          ] as ZippableFile,
        ] as const,
    ),
  )
  const zip = zipSync(Object.fromEntries(contents))
  return zip.length > maxPackedBytes ? undefined : zip
}

async function list(item: DiskItem): Promise<Listing> {
  if ('chosen' in item) return item.chosen.map((file) => [file.webkitRelativePath.replace(/^[^/]*\//, ''), file])
  if (!(item instanceof File)) return collect(item, '', [])
  checkCourseSize(item.name, 1, item.size)
  const executables = new Set<string>()
  const files = await unzipFiles(item.name, new Uint8Array(await item.arrayBuffer()), executables)
  return [...files].map(([path, bytes]) => [
    path,
    new Blob([bytes as Uint8Array<ArrayBuffer>], { type: executables.has(path) ? executable : '' }),
  ])
}

/** `node_modules` comes last, so that it cannot use up the limit before a course's lessons are seen. */
async function collect(directory: FileSystemDirectoryEntry, prefix: string, files: Listing): Promise<Listing> {
  const reader = directory.createReader()
  const next = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject))
  const entries: FileSystemEntry[] = []
  for (let batch = await next(); batch.length > 0; batch = await next()) entries.push(...batch)
  for (const entry of entries.sort((a, b) => Number(a.name === 'node_modules') - Number(b.name === 'node_modules'))) {
    if (files.length > maxListedFiles || ignored.test(entry.name)) continue
    const path = prefix + entry.name
    if (entry.isDirectory) await collect(entry as FileSystemDirectoryEntry, `${path}/`, files)
    else
      files.push([
        path,
        await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
      ])
  }
  return files
}

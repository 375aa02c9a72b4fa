// The layers that a build or a commit adds to an image: tar archives with whiteouts, as in the OCI image specification.
import { byteLength } from '../apimachinery/bytes-in-text.ts'
import { at, parseJson } from '../apimachinery/json-value.ts'
import { sha256 } from '../lib/hash.ts'
import { readTar, type TarEntry, writeTar } from '../lib/tar.ts'
import { absolutePath } from '../os/fs/path.ts'
import type { ImageFile, ImageLayer } from '../protocols/containerd.ts'

/** Unlike OCI: trailing zero bytes are not stored. This entry has their number for each file. */
const sparseIndex = '.wheelhouse-sparse.json'
const whiteout = /\/\.wh\.([^/]+)$/

export function digestOf(text: string): string {
  return `sha256:${sha256(text)}`
}

export function sizeOfFiles(files: readonly ImageFile[]): number {
  return files.reduce(
    (sum, { type, data, paddingBytes }) => sum + (type === 'file' ? byteLength(data) + paddingBytes : 0),
    0,
  )
}

/** The archive has no times, so equal files give an equal digest. */
export function packLayer(files: readonly ImageFile[]): Required<ImageLayer> {
  const entries = files.map(({ type, path, data, mode, uid, gid }): TarEntry => {
    const name = (type === 'deleted' ? path.replace(/[^/]+$/, '.wh.$&') : path).slice(1)
    const content = type === 'symlink' ? { text: '', linkTarget: data } : { text: data }
    return { path: name, isFolder: type === 'directory', unixMs: 0, mode, uid, gid, ...content }
  })
  const sparse = files.filter(({ paddingBytes }) => paddingBytes > 0).map((one) => [one.path, one.paddingBytes])
  if (sparse.length > 0)
    entries.push({ path: sparseIndex, isFolder: false, unixMs: 0, text: JSON.stringify(Object.fromEntries(sparse)) })
  const archive = writeTar(entries)
  return { digest: digestOf(archive), size: sizeOfFiles(files), archive }
}

/** Undefined if the text is not a tar archive. */
export function unpackLayer(archive: string): ImageFile[] | undefined {
  const entries = readTar(archive)
  if (typeof entries === 'string') return undefined
  const sparse = parseJson(entries.find(({ path }) => path === sparseIndex)?.text ?? '')
  return entries.flatMap(({ path: name, isFolder, linkTarget, text, mode, uid = 0, gid = 0 }) => {
    const path = absolutePath('/', name)
    if (name === sparseIndex || path === '/') return []
    const padding = at(sparse, path)
    return {
      type: whiteout.test(path) ? 'deleted' : isFolder ? 'directory' : linkTarget ? 'symlink' : 'file',
      path: path.replace(whiteout, '/$1'),
      data: linkTarget ?? text,
      mode: mode ?? (isFolder ? 0o755 : 0o644),
      uid,
      gid,
      paddingBytes: Number.isSafeInteger(padding) ? Math.max(0, padding as number) : 0,
    }
  })
}

// Chart archives: gzipped tar files with one top-level directory.
import { Gunzip, gzipSync } from 'fflate'
import { fromUtf8, utf8Bytes } from '#workers/apimachinery/utf8.ts'
import { readTar, writeTar } from '#workers/lib/tar.ts'
import { epochMs } from '#workers/os/fs/file-system.ts'
import { fail } from '../errors.ts'

/** Contents by path relative to the chart. */
export type ChartFiles = ReadonlyMap<string, string>

const maxUnpackedBytes = 32 * 1024 * 1024

export function gzip(text: string): Uint8Array {
  return gzipSync(Uint8Array.from(utf8Bytes(text)), { mtime: 0 })
}

export function gunzip(bytes: Uint8Array): string {
  const pieces: Uint8Array[] = []
  let length = 0
  const stream = new Gunzip((piece) => {
    pieces.push(piece)
    length += piece.length
  })
  const step = 4096
  try {
    for (let at = 0; at < bytes.length && length <= maxUnpackedBytes; at += step)
      stream.push(bytes.subarray(at, at + step), at + step >= bytes.length)
  } catch {
    fail('gzip: invalid data')
  }
  if (length > maxUnpackedBytes) fail(`decompressed chart is larger than the maximum size ${maxUnpackedBytes}`)
  const whole = new Uint8Array(length)
  let at = 0
  for (const piece of pieces) {
    whole.set(piece, at)
    at += piece.length
  }
  return fromUtf8(whole)
}

export function unpackChart(archive: string, name: string): ChartFiles {
  const bytes = Uint8Array.from(utf8Bytes(archive))
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b)
    fail(
      /\.ya?ml$/.test(name)
        ? `file '${name}' seems to be a YAML file, but expected a gzipped archive`
        : `file '${name}' does not appear to be a gzipped archive`,
    )
  const entries = readTar(gunzip(bytes))
  if (typeof entries === 'string') fail(`file '${name}' does not appear to be a valid chart file (details: ${entries})`)
  const files = new Map<string, string>()
  for (const { path, isFolder, text } of entries) {
    const parts = path.split('/').slice(1)
    if (isFolder) continue
    if (parts.includes('..')) fail('chart illegally references parent directory')
    if (parts.length === 0) fail(`chart illegally contains content outside the base directory: "${path}"`)
    files.set(parts.join('/'), text)
  }
  return files
}

export function packChart(name: string, files: ChartFiles): string {
  const entries = [...files].map(([path, text]) => ({
    path: `${name}/${path}`,
    isFolder: false,
    text,
    unixMs: epochMs,
  }))
  return fromUtf8(gzip(writeTar(entries)))
}

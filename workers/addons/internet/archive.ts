// Release archives.
import { gzipSync } from 'fflate'
import { fromUtf8, utf8Bytes } from '../../apimachinery/utf8.ts'
import { type TarEntry, writeTar } from '../../lib/tar.ts'
import { epochMs } from '../../os/fs/file-system.ts'

/** A .tar.gz of files by relative path. Scripts and the results of `binary()` are executable. */
export function tarball(files: Readonly<Record<string, string>>): string {
  const entries = new Map<string, TarEntry>()
  for (const [path, text] of Object.entries(files)) {
    for (const { index } of path.matchAll(/\//g)) {
      const directory = path.slice(0, index)
      entries.set(directory, { path: directory, isFolder: true, text: '', unixMs: epochMs })
    }
    const mode = text.startsWith('#!') || text.startsWith('\x7fELF') ? 0o755 : 0o644
    entries.set(path, { path, isFolder: false, text, unixMs: epochMs, mode })
  }
  return fromUtf8(gzipSync(Uint8Array.from(utf8Bytes(writeTar([...entries.values()]))), { mtime: 0 }))
}

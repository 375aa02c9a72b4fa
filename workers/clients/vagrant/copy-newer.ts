import type { FileSystem } from '../../os/fs/file-system.ts'
import { dirname } from '../../os/fs/path.ts'

export type Place = { readonly fs: FileSystem; readonly path: string }

/** Copies a file or a tree, except for files that are the same or newer at the target. Nothing is deleted. */
export function copyNewer(source: Place, target: Place): void {
  const from = source.fs.tryLstat(source.path)
  if (!from || !source.fs.access(source.path, 'r')) return
  if (from.type === 'directory') {
    target.fs.mkdir(target.path, { recursive: true })
    for (const name of source.fs.tryReaddir(source.path))
      if (name !== '.vagrant')
        copyNewer({ ...source, path: `${source.path}/${name}` }, { ...target, path: `${target.path}/${name}` })
    return
  }
  const text = from.type === 'file' ? source.fs.tryRead(source.path) : undefined
  const isNewer = from.mtimeMs >= (target.fs.tryStat(target.path)?.mtimeMs ?? 0)
  if (text === undefined || !isNewer || text === target.fs.tryRead(target.path)) return
  target.fs.mkdir(dirname(target.path), { recursive: true })
  target.fs.writeFile(target.path, text, { mode: from.mode })
}

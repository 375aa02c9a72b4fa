// Reads, compares and changes the directory trees that NFS clients and servers keep equal.
import type { NfsChange, NfsEntry, NfsTree } from '../../protocols/nfs.ts'
import { attempt } from '../fs/errno.ts'
import type { FileSystem } from '../fs/file-system.ts'

/** The root has the empty path, and the others start with a slash. */
export function readTree(fs: FileSystem, root: string, path = ''): NfsTree {
  const stat = fs.tryLstat(root + path)
  if (!stat || (stat.type !== 'file' && stat.type !== 'directory' && stat.type !== 'symlink')) return []
  const { type, mode, uid, gid, size } = stat
  const content = type === 'file' ? fs.tryRead(root + path) : type === 'symlink' ? fs.readlink(root + path) : ''
  const entry = { type, mode, uid, gid, content: content ?? '', ...(content === undefined && { sparseBytes: size }) }
  const names = type === 'directory' ? fs.tryReaddir(root + path) : []
  return [[path, entry], ...names.flatMap((name) => readTree(fs, root, `${path}/${name}`))]
}

/** A file that only grew becomes an append, so that clients that log to one file keep each other's lines. */
export function changesBetween(before: NfsTree, after: NfsTree): NfsChange[] {
  const [old, current] = [new Map(before), new Map(after)]
  const removed = before.filter(([path, { type }]) => current.get(path)?.type !== type).map(([path]) => ({ path }))
  const written = after.flatMap(([path, entry]): NfsChange[] => {
    const known = old.get(path)
    if (known?.type !== entry.type) return [{ path, entry }]
    if ((['mode', 'uid', 'gid', 'content', 'sparseBytes'] as const).every((key) => known[key] === entry[key])) return []
    const isAppend = entry.type === 'file' && !known.sparseBytes && entry.content.startsWith(known.content)
    return [
      isAppend
        ? { path, entry: { ...entry, content: entry.content.slice(known.content.length) }, isAppend }
        : { path, entry },
    ]
  })
  return [...removed, ...written]
}

/** Skips a change that cannot be made, as when another client has removed its directory or the disk is full. */
export function applyChanges(fs: FileSystem, root: string, changes: readonly NfsChange[]): void {
  for (const { path, entry, isAppend = false } of changes)
    attempt(() => (entry ? write(fs, root + path, entry, isAppend) : fs.removeAll(root + path)))
}

function write(
  fs: FileSystem,
  path: string,
  { type, mode, uid, gid, content, sparseBytes }: NfsEntry,
  append: boolean,
): void {
  if (type === 'symlink') {
    fs.removeAll(path)
    return fs.symlink(content, path)
  }
  if (type === 'directory') fs.mkdir(path, { recursive: true })
  else fs.writeFile(path, content, { append })
  if (sparseBytes) fs.truncate(path, sparseBytes)
  fs.chown(path, uid, gid)
  fs.chmod(path, mode)
}

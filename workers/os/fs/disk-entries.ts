// The difference between a disk and its base image as plain data, for checkpoints.
import type { FileSystem } from './file-system.ts'
import { applyAttributes } from './image.ts'
import type { Inode } from './inode.ts'
import type { Missing } from './walk.ts'

export type DiskEntry =
  | { readonly type: 'deleted'; readonly path: string }
  | {
      readonly type: 'file' | 'directory' | 'symlink'
      readonly path: string
      readonly mode: number
      readonly uid: number
      readonly gid: number
      /** Virtual time. */
      readonly modifiedAtMs: number
      /** A file's text or records, or a symlink's target. */
      readonly data?: string | readonly unknown[]
      /** Trailing zero bytes. */
      readonly paddingBytes?: number
      /** An earlier entry that is a hard link to the same file. */
      readonly sameAs?: string
    }

export function* diffTree(
  directory: Inode,
  base: Inode | undefined,
  prefix: string,
  skip: (path: string) => boolean,
  linked = new Map<Inode, string>(),
): Generator<DiskEntry> {
  // A directory that still overlays its base can differ only in the children that were looked up.
  const names =
    directory.lower === base
      ? Array.from(directory.entries(), ([name]) => name)
      : [...directory.names(), ...(base?.names() ?? [])]
  for (const name of [...new Set(names)].sort()) {
    const path = `${prefix}/${name}`
    if (skip(path)) continue
    const [inode, original] = [directory.peek(name), base?.peek(name)]
    if (!inode) yield { type: 'deleted', path }
    if (!inode || inode.type === 'device') continue
    const { type, mode, uid, gid, modifiedAtMs, data, paddingBytes } = inode
    const isSame = type === original?.type && mode === original.mode && uid === original.uid && gid === original.gid
    const entry = { type, path, mode, uid, gid, modifiedAtMs }
    if (type === 'directory') {
      if (!isSame) yield entry
      // A container's writable layer is compared with its own image.
      yield* diffTree(inode, inode.lower && !inode.lower.parent ? inode.lower : original, path, skip, linked)
    } else if (inode.links > 1) {
      const sameAs = linked.get(inode)
      if (!sameAs) linked.set(inode, path)
      yield { ...entry, ...(sameAs ? { sameAs } : { data: data.slice(), paddingBytes }) }
    } else if (!isSame || data !== original.data || paddingBytes !== original.paddingBytes)
      yield { ...entry, data: data.slice(), ...(paddingBytes > 0 && { paddingBytes }) }
  }
}

export function restoreEntry(fs: FileSystem, entry: DiskEntry): void {
  const { storage, credentials } = fs
  const createParent = ({ parent, name }: Missing) =>
    storage.create(parent.inode, name, 'directory', 0o755, credentials)
  const found = fs.walk(entry.path, { noFollow: true, createParent })
  if (typeof found === 'string' || !found.parent) return
  const target = 'sameAs' in entry && fs.tryLocate(entry.sameAs ?? '', { noFollow: true })?.inode
  const kept = !target && found.inode?.type === entry.type ? found.inode : undefined
  if (!kept) storage.remove(found.parent.inode, found.name)
  if (target) return void found.parent.inode.attach(found.name, target)
  if (entry.type === 'deleted') {
    // The whiteout must also hide the file of an image that is put beneath later.
    found.parent.inode.hide(found.name)
    return
  }
  const inode = kept ?? storage.create(found.parent.inode, found.name, entry.type, entry.mode, entry)
  if (entry.type === 'file') storage.setData(inode, found.parent.mount, entry.data?.slice() ?? '', entry.paddingBytes)
  if (entry.type === 'symlink') inode.data = entry.data ?? ''
  applyAttributes(inode, entry)
  inode.modifiedAtMs = entry.modifiedAtMs
}

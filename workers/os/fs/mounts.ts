// Mount operations. Callers check CAP_SYS_ADMIN.
import { ErrnoError } from './errno.ts'
import type { FileSystem } from './file-system.ts'
import { Inode, type Location, type Mount } from './inode.ts'
import { pathOf } from './walk.ts'

export type MountSource = Omit<Mount, 'path' | 'submounts'>

/** Hides what is at `path`. A directory mounts only on a directory, and a file only on a file. */
export function mount(fs: FileSystem, path: string, source: MountSource): void {
  const point = fs.locate(path)
  if ((point.inode.type === 'directory') !== (source.root.type === 'directory')) throw new ErrnoError('ENOTDIR', path)
  if (!point.parent) throw new ErrnoError('EBUSY', path)
  // Watchers see the files of a new file system under its mount point.
  if (!source.origin && !source.root.parent) source.root.name = point.inode.path
  point.mount.submounts ??= new Map()
  point.mount.submounts.set(point.inode, { ...source, path: pathOf(point) })
}

export function unmount(fs: FileSystem, path: string): void {
  const { inode, mount: target, parent } = fs.locate(path)
  if (inode !== target.root) throw new ErrnoError('EINVAL', path)
  if (!parent || target.submounts?.size || fs.tryLocate('.')?.mount === target) throw new ErrnoError('EBUSY', path)
  for (const { submounts } of mountsBelow(parent.mount))
    for (const [point, child] of submounts ?? []) if (child === target) submounts?.delete(point)
}

/** A recursive bind mount. It keeps the inode even if the source path is later removed or replaced. */
export function bindOf({ inode, mount: origin }: Location, readOnly: boolean): MountSource {
  const { source, type, capacityBytes } = origin
  return { root: inode, source, type, capacityBytes, origin, readOnly: readOnly || origin.readOnly }
}

export function tmpfs(capacityBytes: number, root = new Inode('directory', 0o1777)): MountSource {
  return { root, source: 'tmpfs', type: 'tmpfs', readOnly: false, capacityBytes }
}

/** A view with `root` as its root directory and no other mounts. */
export function newMountNamespace(
  fs: FileSystem,
  root: Inode,
  assumeProgram: NonNullable<Mount['assumeProgram']>,
): FileSystem {
  const overlay = { root, path: '/', source: 'overlay', type: 'overlay', readOnly: false, assumeProgram }
  return fs.with({ root: { inode: root, mount: overlay, name: '', parent: undefined }, cwd: '/' })
}

export function listMounts({ root }: FileSystem): Mount[] {
  // After `chroot /host`, the mounts are those of the machine.
  return mountsBelow(root.mount.origin?.root === root.inode ? root.mount.origin : root.mount)
}

function mountsBelow(top: Mount): Mount[] {
  return [top, ...[...(top.submounts?.values() ?? [])].flatMap(mountsBelow)]
}

export function mountOptions({ readOnly, capacityBytes }: Mount): string {
  return `${readOnly ? 'ro' : 'rw'},relatime${capacityBytes ? `,size=${Math.ceil(capacityBytes / 1024)}k` : ''}`
}

// Applies layers to an image's files, and finds the changes that make a new layer.
import { unpackLayer } from '#workers/oci/layer.ts'
import { describeFile } from '#workers/oci/select-files.ts'
import { Disk } from '#workers/os/fs/disk.ts'
import { diffTree, restoreEntry } from '#workers/os/fs/disk-entries.ts'
import { attempt } from '#workers/os/fs/errno.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import type { Inode } from '#workers/os/fs/inode.ts'
import type { ImageFile, ImageLayer } from '#workers/protocols/containerd.ts'

/** The runtime mounts these into every container. */
const runtimePath = /^\/(dev|proc|sys|etc\/(hostname|hosts|resolv\.conf))$/

/** A writable view of `root` that belongs to no machine. */
export function workingCopy(root: Inode): FileSystem {
  return new Disk({ nowMs: 0, schedule: () => {} }, Number.POSITIVE_INFINITY, root).fs.with({ umask: 0o022 })
}

export function applyLayers(root: Inode, layers: readonly ImageLayer[]): Inode {
  const fs = workingCopy(root)
  for (const { archive } of layers)
    for (const file of (archive && unpackLayer(archive)) || [])
      attempt(() => restoreEntry(fs, { ...file, modifiedAtMs: 0 }))
  return fs.root.inode
}

/** Hard links become copies. */
export function changedFiles(upper: Inode, root: Inode): ImageFile[] {
  return [...diffTree(upper, root, '', (path) => runtimePath.test(path))].map(({ path }) => {
    const inode = path
      .split('/')
      .slice(1)
      .reduce<Inode | undefined>((directory, name) => directory?.peek(name), upper)
    return inode
      ? describeFile(inode, path)
      : { type: 'deleted', path, data: '', mode: 0o644, uid: 0, gid: 0, paddingBytes: 0 }
  })
}

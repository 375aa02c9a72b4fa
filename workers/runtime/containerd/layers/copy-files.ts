// Writes the files of a COPY, ADD or WORKDIR instruction. Like BuildKit's file operation.

import { ErrnoError } from '#workers/os/fs/errno.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import { dirname } from '#workers/os/fs/path.ts'
import { applyMode } from '#workers/os/tools/files/mode.ts'
import { findGroup, findUser } from '#workers/os/users/accounts.ts'
import type { CopyOperation, ImageFile } from '#workers/protocols/containerd.ts'
import { ContainerError } from '../core/container.ts'

type Owner = { readonly uid: number; readonly gid: number }

/** `unknownId` stands for an owner without an account. Throws an ErrnoError or a {@link ContainerError}. */
export function copyFiles(
  root: FileSystem,
  { sources, destination, owner, mode }: CopyOperation,
  unknownId?: number,
): void {
  const ids = owner ? resolveOwner(root, owner, unknownId) : undefined
  const makeDirectory = (path: string): void => {
    if (root.tryStat(path)?.type === 'directory') return
    if (root.tryLstat(path)) throw new ErrnoError('ENOTDIR', path)
    makeDirectory(dirname(path))
    root.mkdir(path)
    root.chown(path, ids?.uid, ids?.gid)
  }
  const target = destination.replace(/(.)\/$/, '$1')
  const isDirectory = destination.endsWith('/') || sources.length > 1 || root.tryStat(target)?.type === 'directory'
  if (isDirectory) makeDirectory(target)
  for (const { name, files } of sources) {
    // A directory's contents are copied, and not the directory itself.
    const top = files[0]?.type !== 'directory' && isDirectory ? `${target}/${name}` : target
    makeDirectory(dirname(top))
    for (const file of files) {
      const keepsAttributes = file.path === '' && file.type === 'directory'
      if (keepsAttributes) makeDirectory(top)
      else write(root, top + file.path, { ...file, ...ids, mode: modeOf(file, mode) })
    }
  }
}

function write(fs: FileSystem, path: string, file: ImageFile): void {
  const { type, mode, uid, gid } = file
  if (type === 'directory') fs.mkdir(path, { recursive: true })
  else if (fs.tryLstat(path)) fs.unlink(path)
  if (type === 'symlink') fs.symlink(file.data, path)
  else if (type !== 'directory') fs.writeContent(path, file, mode)
  if (type !== 'symlink') fs.chmod(path, mode)
  fs.chown(path, uid, gid, { noFollow: type === 'symlink' })
}

/** Without a group, a name has its primary group and a number is also the GID. */
function resolveOwner(fs: FileSystem, owner: string, unknownId: number | undefined): Owner {
  const [user = '', group = ''] = owner.split(':')
  const id = (name: string, kind: string, found = unknownId): number => {
    if (/^\d+$/.test(name) || name === 'root') return Number(name) || 0
    if (found === undefined)
      throw new ContainerError(
        'Unknown',
        `unable to find ${kind} ${name}: no matching entries in ${kind === 'user' ? 'passwd' : 'group'} file`,
      )
    return found
  }
  const account = /^\d+$/.test(user) ? undefined : findUser(fs, user)
  const uid = id(user, 'user', account?.uid)
  return { uid, gid: group ? id(group, 'group', findGroup(fs, group)?.gid) : (account?.gid ?? uid) }
}

function modeOf(file: ImageFile, mode: CopyOperation['mode']): number {
  return (typeof mode === 'string' ? applyMode(mode, file.mode, file.type === 'directory', 0) : mode) ?? file.mode
}

import { ErrnoError } from '../../os/fs/errno.ts'
import type { Guest } from '../guest.ts'
import { exceedsLimit, limits, mebibytes } from '../limits.ts'
import { CallError, type FileCalls } from '../system-calls.ts'

/** What an empty file or a directory counts as. */
const inodeBytes = 1024

export function fileCalls(guest: Guest): FileCalls {
  const { host, cluster } = guest
  let { fs } = host
  const usedBy = (path: string): number => inodeBytes + (fs.tryStat(path)?.size ?? -inodeBytes)
  const counted = (path: string, change: () => void): void => {
    const before = usedBy(path)
    guest.spend(0.1)
    change()
    cluster.fileBytes = Math.max(0, cluster.fileBytes + usedBy(path) - before)
  }
  const add = (path: string, change: () => void): void => {
    if (cluster.fileBytes > limits.fileBytes)
      throw new CallError('ENOSPC', exceedsLimit('what programs have written', mebibytes(limits.fileBytes)))
    counted(path, change)
  }
  return {
    readFile: (path) => fs.readFile(path),
    writeFile: (path, text, mode) => add(path, () => fs.writeFile(path, text, { mode })),
    appendFile: (path, text, mode) => add(path, () => fs.writeFile(path, text, { mode, append: true })),
    stat: (path) => fs.stat(path),
    lstat: (path) => fs.lstat(path),
    fileType: (path) => fs.tryStat(path)?.type ?? '',
    access: (path, modes) => {
      fs.stat(path)
      if (!fs.access(path, modes)) throw new ErrnoError('EACCES')
    },
    readdir: (path) => fs.readdir(path),
    realpath: (path) => fs.realpath(path),
    readlink: (path) => fs.readlink(path),
    mkdir: (path, mode) => add(path, () => fs.mkdir(path, { mode })),
    mkdirAll: (path, mode) => add(path, () => fs.mkdir(path, { mode, recursive: true })),
    rmdir: (path) => counted(path, () => fs.rmdir(path)),
    unlink: (path) => counted(path, () => fs.unlink(path)),
    removeAll: (path) => counted(path, () => fs.removeAll(path)),
    rename: (from, to) => counted(from, () => counted(to, () => fs.rename(from, to))),
    symlink: (target, path) => add(path, () => fs.symlink(target, path)),
    chmod: (path, mode) => fs.chmod(path, mode),
    chdir: (path) => {
      fs = fs.chdir(path)
      return fs.cwd
    },
  }
}

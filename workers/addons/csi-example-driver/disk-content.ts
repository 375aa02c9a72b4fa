// The files on a disk, as JSON.
import type { FileSystem } from '../../os/fs/file-system.ts'

type Entry = readonly [path: string, type: string, mode: number, uid: number, gid: number, content: string]

export function readContent(fs: FileSystem, root: string): string {
  const visit = (path: string): Entry[] => {
    const { type, mode, uid, gid } = fs.lstat(root + path)
    const content = type === 'file' ? fs.tryRead(root + path) : type === 'symlink' ? fs.readlink(root + path) : ''
    const own: Entry =
      content === undefined
        ? [path, 'sparse', mode, uid, gid, String(fs.lstat(root + path).size)]
        : [path, type, mode, uid, gid, content]
    return [own, ...(type === 'directory' ? fs.readdir(root + path).flatMap((name) => visit(`${path}/${name}`)) : [])]
  }
  return JSON.stringify(visit(''))
}

export function writeContent(fs: FileSystem, root: string, json: string): void {
  fs.mkdir(root, { recursive: true })
  for (const [relative, type, mode, uid, gid, content] of JSON.parse(json) as Entry[]) {
    const path = root + relative
    if (type === 'symlink') {
      fs.symlink(content, path)
      continue
    }
    if (type === 'directory') fs.mkdir(path, { recursive: true })
    else fs.writeFile(path, type === 'file' ? content : '')
    if (type === 'sparse') fs.truncate(path, Number(content))
    fs.chown(path, uid, gid)
    fs.chmod(path, mode)
  }
}

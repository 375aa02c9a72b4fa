// What files take on a machine's disk: whole blocks, and an inode for each file and folder. Only worked out for who asks.
import type { Disk } from '../os/fs/disk.ts'

export type DiskUsage = { readonly usedBytes: number; readonly inodesUsed: number }

const blockBytes = 4096

/** Of a file, or of a folder with all that is in it; a folder that nobody wrote into yet is there too. */
export function diskUsage(disk: Pick<Disk, 'list' | 'has' | 'readLog'>, path: string): DiskUsage {
  const isFile = disk.has(path)
  const files = isFile ? [path] : disk.list(`${path}/`)
  const folders = new Set(isFile ? [] : [path])
  for (const file of files)
    for (let end = file.lastIndexOf('/'); end > path.length; end = file.lastIndexOf('/', end - 1))
      folders.add(file.slice(0, end))
  const blocks = files.reduce((sum, file) => sum + Math.ceil(lengthOf(disk.readLog(file)) / blockBytes), folders.size)
  return { usedBytes: blocks * blockBytes, inodesUsed: files.length + folders.size }
}

export function sumOfUsage(all: readonly DiskUsage[]): DiskUsage {
  return {
    usedBytes: all.reduce((sum, one) => sum + one.usedBytes, 0),
    inodesUsed: all.reduce((sum, one) => sum + one.inodesUsed, 0),
  }
}

function lengthOf(entries: readonly unknown[]): number {
  return entries.reduce<number>(
    (sum, entry) => sum + (typeof entry === 'string' ? entry : JSON.stringify(entry)).length,
    0,
  )
}

import type { Inode } from '../../os/fs/inode.ts'
import type { Shim } from '../../runtime/containerd/runc/shim.ts'
import type { Process } from '../../simulation/process.ts'

type WrittenFile = { readonly path: string; readonly changedAtMs: number }

const maxInodes = 1000
const maxFiles = 20

/** The newest files in the writable layer of a process's container. It copies nothing up, so it cannot change the run. */
export function writtenFiles({ container }: Process): WrittenFile[] {
  const { writableLayer, config } = (container ?? {}) as Partial<Shim>
  const mountPoints = config?.mounts.map(({ containerPath }) => containerPath) ?? []
  const files: WrittenFile[] = []
  // Breadth first, so that one large tree does not use up the limit.
  const queue: [string, Inode][] = writableLayer ? [['', writableLayer]] : []
  for (const [prefix, directory] of queue)
    for (const [name, inode] of directory.entries()) {
      if (queue.length + files.length >= maxInodes) break
      const path = `${prefix}/${name}`
      if (!inode || mountPoints.includes(path)) continue
      if (inode.type === 'directory') queue.push([path, inode])
      // A file that is moved keeps its time, and changes that of its directory.
      else if (inode.type === 'file' && inode.data !== inode.lower?.data)
        files.push({ path, changedAtMs: Math.max(inode.modifiedAtMs, directory.modifiedAtMs) })
    }
  return files
    .reverse()
    .sort((a, b) => b.changedAtMs - a.changedAtMs)
    .slice(0, maxFiles)
}

// Unlike containerd: when a run is restored from a checkpoint, its running containers start again in place. They keep their
// ID, address and files, so the kubelet sees no restart.
import type { HostDisk } from '#workers/simulation/host.ts'
import { RunningContainer, type SavedContainer, sandboxFolder } from './container.ts'

/** Returns the IDs of the containers. */
export function markForResume(disk: Pick<HostDisk, 'list' | 'read' | 'write'>): string[] {
  for (const path of disk.list(sandboxFolder)) disk.write(path, { ...(disk.read(path) as object), pausePid: 0 })
  return disk.list(RunningContainer.folder).flatMap((path) => {
    const saved = disk.read(path) as SavedContainer | undefined
    if (saved?.container?.state !== 'CONTAINER_RUNNING') return []
    disk.write(path, { ...saved, pid: 0, resume: true })
    return path.slice(RunningContainer.folder.length)
  })
}

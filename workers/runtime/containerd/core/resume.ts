// Unlike containerd: when a run is restored from a checkpoint, its running containers start again in place. They keep their
// ID, address and files, so the kubelet sees no restart.
import type { HostDisk } from '../../../simulation/host.ts'
import { RunningContainer, type SavedContainer, sandboxFolder } from './container.ts'

export function markForResume(disk: Pick<HostDisk, 'list' | 'read' | 'write'>): void {
  for (const path of disk.list(sandboxFolder)) disk.write(path, { ...(disk.read(path) as object), pausePid: 0 })
  for (const path of disk.list(RunningContainer.folder)) {
    const saved = disk.read(path) as SavedContainer | undefined
    if (saved?.container?.state === 'CONTAINER_RUNNING') disk.write(path, { ...saved, pid: 0, resume: true })
  }
}

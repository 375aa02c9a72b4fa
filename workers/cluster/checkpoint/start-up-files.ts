// A running service keeps the program and the configuration that it started with, whatever happens to the files later.
// A checkpoint therefore holds the earlier version of each, and puts it in place while the service starts again.
import type { DiskEntry } from '../../os/fs/disk-entries.ts'
import { Systemd } from '../../os/systemd/systemd.ts'
import type { Machine } from '../../simulation/machine.ts'

/** Shorter than the warm-up, so that no user sees the earlier files. */
const startUpMs = 2000

export function captureStartUpFiles({ init, disk }: Machine): DiskEntry[] {
  const units = init instanceof Systemd ? [...init.units.values()] : []
  return units
    .flatMap((unit) => (unit.main ? unit.startUpFiles : []))
    .filter(([path, text]) => disk.fs.tryRead(path) !== text)
    .map(([path, data]) => ({ type: 'file', path, data, mode: 0o755, uid: 0, gid: 0, modifiedAtMs: 0 }))
}

export function restoreStartUpFiles({ disk, network: { agenda } }: Machine, files: readonly DiskEntry[]): void {
  const { fs } = disk
  for (const entry of files) {
    const { path } = entry
    const found = fs.walk(path, { noFollow: true })
    if (typeof found === 'string' || !found.parent) continue
    // The current file is only set aside, so it keeps its links and attributes.
    const [directory, { name, inode }] = [found.parent.inode, found]
    directory.detach(name)
    disk.restore([entry])
    agenda.schedule(agenda.nowMs + startUpMs, () => {
      fs.storage.remove(directory, name)
      if (inode) directory.attach(name, inode)
    })
  }
}

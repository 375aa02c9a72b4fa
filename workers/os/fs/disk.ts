// A machine's disk: a private layer over a shared base image. A crashed program loses nothing that it wrote; a machine
// that loses power loses its mounts and its buffered writes.
import { rootCredentials } from './credentials.ts'
import { type DiskEntry, diffTree, restoreEntry } from './disk-entries.ts'
import { FileSystem } from './file-system.ts'
import { applyAttributes, type FileAttributes } from './image.ts'
import type { Inode } from './inode.ts'
import { RecordFiles } from './record-files.ts'
import { Storage, type StorageClock } from './storage.ts'

export class Disk extends RecordFiles {
  /** The whole disk, as root. */
  fs: FileSystem
  /** How long a sync takes. */
  syncMs = 1
  readonly #image: Inode

  constructor(clock: StorageClock, capacityBytes: number, image: Inode) {
    super()
    this.#image = image
    this.fs = format(clock, capacityBytes, image)
  }

  /** Calls `done` once everything written before this call would survive a power loss. */
  sync(done: () => void): void {
    const { storage } = this.fs
    storage.clock.schedule(storage.clock.nowMs + this.syncMs, () => {
      storage.flush()
      done()
    })
  }

  /** Writes a file durably from outside the machine. By default, what it creates belongs to the owner of its directory. */
  install(path: string, content: unknown, attributes: FileAttributes = {}): void {
    const created: string[] = []
    for (let at = path; at !== '' && !this.fs.access(at); at = at.slice(0, Math.max(0, at.lastIndexOf('/'))))
      created.unshift(at)
    this.write(path, content)
    for (const at of created) {
      const inode = this.fs.tryLocate(at)?.inode
      if (inode?.parent) applyAttributes(inode, { uid: inode.parent.uid, gid: inode.parent.gid })
    }
    const file = this.fs.tryLocate(path)
    if (file) applyAttributes(file.inode, attributes)
    this.fs.storage.flush()
  }

  /** What differs from the base image, parents first. `skip` leaves out a path with everything below it. */
  changes(skip: (path: string) => boolean = () => false): DiskEntry[] {
    return [...diffTree(this.fs.root.inode, this.#image, '', skip)]
  }

  /** Applies entries from {@link changes}. The machine must be off. */
  restore(entries: readonly DiskEntry[]): void {
    for (const entry of entries) restoreEntry(this.fs, entry)
  }

  /** Returns to the base image, as if the disk were replaced. The machine must be off. */
  wipe(): void {
    this.fs = format(this.fs.storage.clock, this.fs.storage.capacityBytes, this.#image)
  }

  losePower(): void {
    this.fs.storage.losePower()
    this.fs.root.mount.submounts?.clear()
    this.fs.root.mount.readOnly = false
  }
}

function format(clock: StorageClock, capacityBytes: number, image: Inode): FileSystem {
  const inode = image.overlay()
  const mount = { root: inode, path: '/', source: '/dev/sda1', type: 'ext4', readOnly: false }
  return new FileSystem({
    storage: new Storage(clock, capacityBytes),
    root: { inode, mount, name: '', parent: undefined },
    credentials: rootCredentials,
    cwd: '/',
    umask: 0o022,
    pid: 1,
  })
}

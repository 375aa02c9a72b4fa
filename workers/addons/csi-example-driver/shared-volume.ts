// A volume that several nodes mount at once. Each node has a copy, and exchanges changes with the storage system, as NFS volumes do.
import type { FileSystem } from '../../os/fs/file-system.ts'
import { applyChanges, changesBetween, readTree } from '../../os/net/nfs-tree.ts'
import type { NfsChange, NfsTree } from '../../protocols/nfs.ts'

/** Takes the place of the attachment's number, because no node ever loses the volume to another. */
export const sharedAttachment = 'shared'

/** How often a node without changes of its own fetches those of others. */
const refreshMs = 5000

/** The storage system's side: applies a node's changes, and returns all files. */
export function mergeChanges(fs: FileSystem, root: string, json: string): string {
  applyChanges(fs, root, JSON.parse(json) as NfsChange[])
  return JSON.stringify(readTree(fs, root))
}

export class SharedCopy {
  readonly #fs: FileSystem
  readonly #root: string
  /** The storage system's files at the last exchange. */
  #base: NfsTree
  #refreshAtMs = 0
  isSyncing = false

  constructor(fs: FileSystem, root: string) {
    this.#fs = fs
    this.#root = root
    this.#base = readTree(fs, root)
  }

  /** Calls must not overlap, or an append would be sent twice. */
  async sync(nowMs: number, send: (changes: string) => Promise<string>): Promise<void> {
    const sent = readTree(this.#fs, this.#root)
    const changes = changesBetween(this.#base, sent)
    if (changes.length === 0 && nowMs < this.#refreshAtMs) return
    this.isSyncing = true
    try {
      this.#base = JSON.parse(await send(JSON.stringify(changes))) as NfsTree
    } finally {
      this.isSyncing = false
    }
    this.#refreshAtMs = nowMs + refreshMs
    // What pods wrote during the call goes on top.
    const current = readTree(this.#fs, this.#root)
    applyChanges(this.#fs, this.#root, [...changesBetween(current, this.#base), ...changesBetween(sent, current)])
  }
}

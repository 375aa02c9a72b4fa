// The tail of the log, and any snapshot, that is not yet known to be persisted. Entries stay here until their write is
// acknowledged, so that the whole log is always readable. Like log_unstable.go.
import type { Logger } from './logger.ts'
import type { Entry, Snapshot } from './message.ts'

export class Unstable {
  snapshot: Snapshot | undefined
  /** The index of the first unstable entry. If storage extends beyond it, the next write truncates storage there. */
  offset: number
  readonly #logger: Logger
  #entries: Entry[] = []
  /** Entries before this index are being written. */
  #inProgressTo: number
  #isSnapshotInProgress = false

  constructor(offset: number, logger: Logger) {
    this.offset = offset
    this.#inProgressTo = offset
    this.#logger = logger
  }

  get length(): number {
    return this.#entries.length
  }

  get inProgressTo(): number {
    return this.#inProgressTo
  }

  get lastIndex(): number | undefined {
    return this.#entries.length > 0 ? this.offset + this.#entries.length - 1 : this.snapshot?.index
  }

  term(index: number): number | undefined {
    if (index >= this.offset) return this.#entries[index - this.offset]?.term
    return this.snapshot?.index === index ? this.snapshot.term : undefined
  }

  /** The entries in [from, to), all of which must be unstable. */
  slice(from: number, to: number): readonly Entry[] {
    if (from < this.offset || to > this.offset + this.#entries.length)
      throw new Error(`unstable entries from ${from} to ${to} are out of bound`)
    return this.#entries.slice(from - this.offset, to - this.offset)
  }

  get hasNextEntries(): boolean {
    return this.#inProgressTo < this.offset + this.#entries.length
  }

  /** The entries that are not being written yet. */
  nextEntries(): readonly Entry[] {
    return this.#entries.slice(this.#inProgressTo - this.offset)
  }

  get nextSnapshot(): Snapshot | undefined {
    return this.#isSnapshotInProgress ? undefined : this.snapshot
  }

  /** Marks all entries and the snapshot as being written. */
  acceptInProgress(): void {
    if (this.#entries.length > 0) this.#inProgressTo = this.offset + this.#entries.length
    if (this.snapshot) this.#isSnapshotInProgress = true
  }

  /** Drops the entries up to `index`, which are persisted. No write in progress may overwrite them. */
  stableTo(index: number, term: number): void {
    const ours = this.term(index)
    if (ours === undefined) return this.#logger.info(`entry at index ${index} missing from unstable log; ignoring`)
    if (index < this.offset) return this.#logger.info(`entry at index ${index} matched unstable snapshot; ignoring`)
    if (ours !== term)
      return this.#logger.info(
        `entry at (index,term)=(${index},${term}) mismatched with entry at (${index},${ours}) in unstable log; ignoring`,
      )
    this.#entries = this.#entries.slice(index + 1 - this.offset)
    this.offset = index + 1
    this.#inProgressTo = Math.max(this.#inProgressTo, this.offset)
  }

  stableSnapshotTo(index: number): void {
    if (this.snapshot?.index !== index) return
    this.snapshot = undefined
    this.#isSnapshotInProgress = false
  }

  restore(snapshot: Snapshot): void {
    this.offset = snapshot.index + 1
    this.#inProgressTo = this.offset
    this.#entries = []
    this.snapshot = snapshot
    this.#isSnapshotInProgress = false
  }

  /** Appends entries, and replaces any existing ones from the first new index on. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const from = entries[0]?.index ?? this.offset + this.#entries.length
    if (from <= this.offset && this.#entries.length + this.offset !== from) {
      this.#logger.info(`replace the unstable entries from index ${from}`)
      this.#entries = []
      this.offset = from
      this.#inProgressTo = from
    } else if (from < this.offset + this.#entries.length) {
      this.#logger.info(`truncate the unstable entries before index ${from}`)
      this.#entries.length = from - this.offset
      this.#inProgressTo = Math.min(this.#inProgressTo, from)
    }
    for (const entry of entries) this.#entries.push(entry)
  }
}

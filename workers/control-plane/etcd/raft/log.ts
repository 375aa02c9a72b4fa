// The Raft log: stable storage followed by an unstable tail, with the committed and applied indexes. Like log.go.
//
// Invariant: applied <= applying <= committed <= lastIndex. The commit index never decreases, and a committed entry is
// never overwritten.
import { encodedSize, limitSize } from './entry-size.ts'
import type { Logger } from './logger.ts'
import type { Entry, Snapshot } from './message.ts'
import type { Storage } from './storage.ts'
import { Unstable } from './unstable.ts'

export class Log {
  readonly unstable: Unstable
  readonly #storage: Storage
  readonly #logger: Logger
  /** The maximum bytes of entries that were handed to the application and are not applied yet. */
  readonly #maxApplyingBytes: number
  /** The highest index known to be stored on a quorum. */
  committed: number
  /** The highest index handed to the application. */
  #applying: number
  /** The highest index that the application has applied. */
  #applied: number
  #applyingBytes = 0
  #isApplyingPaused = false

  constructor(storage: Storage, logger: Logger, maxApplyingBytes: number) {
    this.#storage = storage
    this.#logger = logger
    this.#maxApplyingBytes = maxApplyingBytes
    this.unstable = new Unstable(storage.lastIndex() + 1, logger)
    this.committed = storage.firstIndex() - 1
    this.#applying = this.committed
    this.#applied = this.committed
  }

  get applied(): number {
    return this.#applied
  }

  get firstIndex(): number {
    return this.unstable.snapshot ? this.unstable.snapshot.index + 1 : this.#storage.firstIndex()
  }

  get lastIndex(): number {
    return this.unstable.lastIndex ?? this.#storage.lastIndex()
  }

  get lastTerm(): number {
    return this.term(this.lastIndex) ?? 0
  }

  get snapshot(): Snapshot | undefined {
    return this.unstable.snapshot ?? this.#storage.snapshot()
  }

  /** Undefined outside the log. The term of the entry before `firstIndex` is still available. */
  term(index: number): number | undefined {
    const term = this.unstable.term(index)
    if (term !== undefined) return term
    return index + 1 < this.firstIndex || index > this.lastIndex ? undefined : this.#storage.term(index)
  }

  matches(index: number, term: number): boolean {
    return this.term(index) === term
  }

  /** Whether a log that ends with this entry is at least as up to date as this one. */
  isUpToDate(lastIndex: number, lastTerm: number): boolean {
    const ours = this.lastTerm
    return lastTerm > ours || (lastTerm === ours && lastIndex >= this.lastIndex)
  }

  /**
   * Appends a leader's entries after `index`, and advances the commit index. Returns the last index that matches the
   * leader's log, or undefined if the entry at `index` does not have `term`.
   */
  maybeAppend(index: number, term: number, entries: readonly Entry[], committed: number): number | undefined {
    if (!this.matches(index, term)) return undefined
    const last = index + entries.length
    const conflict = this.#findConflict(entries)
    if (conflict > 0) this.append(conflict === index + 1 ? entries : entries.slice(conflict - index - 1))
    this.commitTo(Math.min(committed, last))
    return last
  }

  append(entries: readonly Entry[]): void {
    const first = entries[0]
    if (!first) return
    if (first.index <= this.committed)
      throw new Error(`after(${first.index - 1}) is out of range [committed(${this.committed})]`)
    this.unstable.truncateAndAppend(entries)
  }

  /** The index of the first entry that is missing from the log or conflicts with it, or 0 if there is none. */
  #findConflict(entries: readonly Entry[]): number {
    for (const { index, term } of entries) {
      if (this.matches(index, term)) continue
      if (index <= this.lastIndex)
        this.#logger.info(
          `found conflict at index ${index} [existing term: ${this.term(index) ?? 0}, conflicting term: ${term}]`,
        )
      return index
    }
    return 0
  }

  /**
   * The best guess at where this log matches another whose entry at `index` has `term`: the highest index up to `index`
   * whose term is not greater. A term that is unknown here is returned as 0.
   */
  findConflictByTerm(index: number, term: number): { readonly index: number; readonly term: number } {
    for (let at = index; at > 0; at--) {
      const ours = this.term(at)
      if (ours === undefined) return { index: at, term: 0 }
      if (ours <= term) return { index: at, term: ours }
    }
    return { index: 0, term: 0 }
  }

  /**
   * Commits an index that a quorum has stored. Only an entry of the leader's current term may be committed this way.
   */
  maybeCommit(index: number, term: number): boolean {
    if (index <= this.committed || term === 0 || !this.matches(index, term)) return false
    this.commitTo(index)
    return true
  }

  commitTo(index: number): void {
    if (index <= this.committed) return
    if (index > this.lastIndex)
      throw new Error(
        `tocommit(${index}) is out of range [lastIndex(${this.lastIndex})]. Was the raft log corrupted, truncated, or lost?`,
      )
    this.committed = index
  }

  restore(snapshot: Snapshot): void {
    this.#logger.info(`log [${this}] starts to restore snapshot [index: ${snapshot.index}, term: ${snapshot.term}]`)
    this.committed = snapshot.index
    this.unstable.restore(snapshot)
  }

  /** The entries from `from` to the end that fit into `maxBytes`; undefined when `from` has been compacted. */
  entriesFrom(from: number, maxBytes: number): readonly Entry[] | undefined {
    return this.slice(from, Math.max(from, this.lastIndex + 1), maxBytes)
  }

  /** The entries in [from, to) that fit in `maxBytes`, and at least one. Undefined if `from` has been compacted. */
  slice(from: number, to: number, maxBytes: number): readonly Entry[] | undefined {
    if (from >= to) return []
    if (from < this.firstIndex) return undefined
    const { offset } = this.unstable
    if (from >= offset) return limitSize(this.unstable.slice(from, to), maxBytes)
    const stableTo = Math.min(to, offset)
    const stable = this.#storage.entries(from, stableTo, maxBytes)
    if (!stable || to <= offset || stable.length < stableTo - from) return stable
    const room = maxBytes - encodedSize(stable)
    const unstable = limitSize(this.unstable.slice(offset, to), room)
    return room <= 0 || encodedSize(unstable) > room ? stable : [...stable, ...unstable]
  }

  hasNextCommitted(allowUnstable: boolean): boolean {
    if (this.#isApplyingPaused || this.unstable.snapshot) return false
    return this.#applying < this.#maxAppliable(allowUnstable)
  }

  /** The next committed entries to apply. Empty while a snapshot is pending, because that must be applied first. */
  nextCommitted(allowUnstable: boolean): readonly Entry[] {
    if (!this.hasNextCommitted(allowUnstable)) return []
    const room = this.#maxApplyingBytes - this.#applyingBytes
    const entries = this.slice(this.#applying + 1, this.#maxAppliable(allowUnstable) + 1, room)
    if (!entries) throw new Error(`entries after ${this.#applying} have been compacted before they were applied`)
    return entries
  }

  #maxAppliable(allowUnstable: boolean): number {
    return allowUnstable ? this.committed : Math.min(this.committed, this.unstable.offset - 1)
  }

  /** Records that entries up to `index` were handed to the application, and pauses if the size limit is reached. */
  acceptApplying(index: number, bytes: number, allowUnstable: boolean): void {
    this.#applying = index
    this.#applyingBytes += bytes
    this.#isApplyingPaused = this.#applyingBytes >= this.#maxApplyingBytes || index < this.#maxAppliable(allowUnstable)
  }

  appliedTo(index: number, bytes: number): void {
    if (index > this.committed || index < this.#applied)
      throw new Error(`applied(${index}) is out of range [prevApplied(${this.#applied}), committed(${this.committed})]`)
    this.#applied = index
    this.#applying = Math.max(this.#applying, index)
    this.#applyingBytes = Math.max(this.#applyingBytes - bytes, 0)
    this.#isApplyingPaused = this.#applyingBytes >= this.#maxApplyingBytes
  }

  /** Whether a committed entry that is not applied yet is a configuration change. */
  hasUnappliedConfChange(): boolean {
    for (let from = this.#applied + 1; from <= this.committed; ) {
      const entries = this.slice(from, this.committed + 1, this.#maxApplyingBytes) ?? []
      if (entries.length === 0) throw new Error(`got 0 entries in [${from}, ${this.committed + 1})`)
      if (entries.some(({ type }) => type !== 'EntryNormal')) return true
      from += entries.length
    }
    return false
  }

  toString(): string {
    const { offset, inProgressTo, length } = this.unstable
    const unstable = `unstable.offset=${offset}, unstable.offsetInProgress=${inProgressTo}, len(unstable.Entries)=${length}`
    return `committed=${this.committed}, applied=${this.#applied}, applying=${this.#applying}, ${unstable}`
  }
}

// The leader's view of one follower's log. Like tracker/progress.go. The state determines how entries are sent:
// - StateProbe: one append at a time, until the leader finds where the logs match.
// - StateReplicate: appends are pipelined, without waiting for responses.
// - StateSnapshot: the entries have been compacted, so appends pause until a snapshot is delivered.
//
// Invariant: match < next, and match never decreases.
import type { Inflights } from './inflights.ts'

export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot'

export class Progress {
  state: ProgressState = 'StateProbe'
  /** The highest index up to which the logs are known to match. */
  match = 0
  /** The next index to send. The entries between `match` and `next` are in flight. */
  next: number
  /** In StateSnapshot, the index of the snapshot that was sent. */
  pendingSnapshot = 0
  /** Whether the follower has responded since the leader's last quorum check. */
  recentActive = false
  /** A probe is in flight, or the window is full. Appends pause until the follower responds, as to a heartbeat. */
  isFlowPaused = false
  isLearner: boolean
  readonly inflights: Inflights
  /** The highest commit index that was sent. */
  #sentCommit = 0

  constructor(next: number, isLearner: boolean, inflights: Inflights) {
    this.next = next
    this.isLearner = isLearner
    this.inflights = inflights
  }

  /** A copy for a configuration change that may still be rejected. Such a change modifies only `isLearner`. */
  copy(): Progress {
    const copy = new Progress(this.next, this.isLearner, this.inflights)
    copy.state = this.state
    copy.match = this.match
    copy.pendingSnapshot = this.pendingSnapshot
    copy.recentActive = this.recentActive
    copy.isFlowPaused = this.isFlowPaused
    copy.#sentCommit = this.#sentCommit
    return copy
  }

  get isPaused(): boolean {
    return this.state === 'StateSnapshot' || this.isFlowPaused
  }

  /** If a snapshot was sent, probing starts after its index. */
  becomeProbe(): void {
    const pending = this.pendingSnapshot
    this.#enter('StateProbe')
    this.next = Math.max(this.match, pending) + 1
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1)
  }

  becomeReplicate(): void {
    this.#enter('StateReplicate')
    this.next = this.match + 1
  }

  becomeSnapshot(index: number): void {
    this.#enter('StateSnapshot')
    this.pendingSnapshot = index
    this.next = index + 1
    this.#sentCommit = index
  }

  #enter(state: ProgressState): void {
    this.state = state
    this.isFlowPaused = false
    this.pendingSnapshot = 0
    this.inflights.reset()
  }

  /** Records that an append with `count` entries was sent. */
  sentEntries(count: number, bytes: number): void {
    if (this.state === 'StateReplicate') {
      if (count > 0) {
        this.next += count
        this.inflights.add(this.next - 1, bytes)
      }
      this.isFlowPaused = this.inflights.isFull
    } else if (count > 0) this.isFlowPaused = true
  }

  sentCommit(index: number): void {
    this.#sentCommit = index
  }

  /**
   * Whether sending this commit index could advance the follower's, which cannot commit entries that it was not sent.
   */
  canBumpCommit(index: number): boolean {
    return index > this.#sentCommit && this.#sentCommit < this.next - 1
  }

  /** Records that the follower has acknowledged `index`. Returns false if the acknowledgment is stale. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false
    this.match = index
    this.next = Math.max(this.next, index + 1)
    this.isFlowPaused = false
    return true
  }

  /**
   * Moves `next` back after the follower rejected the append at `rejected`. Returns false if the rejection is stale.
   */
  maybeDecrease(rejected: number, hint: number): boolean {
    if (this.state === 'StateReplicate') {
      if (rejected <= this.match) return false
      this.next = this.match + 1
    } else {
      if (this.next - 1 !== rejected) return false
      this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1)
      this.isFlowPaused = false
    }
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1)
    return true
  }

  toString(): string {
    const words = [`${this.state} match=${this.match} next=${this.next}`]
    if (this.isLearner) words.push('learner')
    if (this.isPaused) words.push('paused')
    if (this.pendingSnapshot > 0) words.push(`pendingSnap=${this.pendingSnapshot}`)
    if (!this.recentActive) words.push('inactive')
    const { count, isFull } = this.inflights
    if (count > 0) words.push(`inflight=${count}${isFull ? '[full]' : ''}`)
    return words.join(' ')
  }
}

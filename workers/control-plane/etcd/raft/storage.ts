// Raft's read-only view of the persisted log, which ends where the unstable log begins. The application does the
// writing.
import type { ConfState } from './conf-change.ts'
import type { Entry, HardState, Snapshot } from './message.ts'

export type Storage = {
  initialState(): { readonly hardState: HardState | undefined; readonly confState: ConfState }
  /** The first available index. The entry before it has been compacted, but its term is still known. */
  firstIndex(): number
  lastIndex(): number
  /** Undefined outside the log. */
  term(index: number): number | undefined
  /** The entries in [from, to) that fit in `maxBytes`, and at least one. Undefined if `from` has been compacted. */
  entries(from: number, to: number, maxBytes: number): readonly Entry[] | undefined
  /** Undefined while a snapshot is temporarily unavailable. */
  snapshot(): Snapshot | undefined
}

// The timeline and the outcome of a run.
import type { RecordedInput } from './recording.ts'

/** A notable event on the timeline. `what` selects a translatable sentence, and `values` fill its placeholders. */
export type Landmark = {
  readonly record: number
  readonly atMs: number
  /** The end of an interval. Absent if it is ongoing, or if the event has no duration. */
  readonly endMs?: number
  /** The number of similar events close in time that this one represents. Default: 1. */
  readonly count?: number
  readonly lane: 'you' | 'fault' | 'rollout' | 'pod' | 'node'
  /** A recorded input's or a fault's type, `rollout`, `ready`, `unready`, `panicked`. */
  readonly what: string
  readonly values: Readonly<Record<string, string | number>>
  /** The UID of the related object, or ''. */
  readonly about: string
}

export type TimelineView = {
  readonly fromMs: number
  readonly toMs: number
  readonly landmarks: readonly Landmark[]
  /** The inputs that changed something, without the contents of their files. */
  readonly changes: readonly RecordedInput[]
  /** The requests a second to all targets, by the interval in which they ended. */
  readonly requests: readonly { readonly succeeded: number; readonly failed: number }[]
}

/** A summary of a run's state, for comparison with another run. */
export type RunOutcome = {
  readonly nowMs: number
  readonly hash: string
  readonly objects: readonly {
    readonly kind: string
    readonly namespace: string
    readonly name: string
    /** The root owner as `Kind name`, or ''. */
    readonly owner: string
    readonly status: string
    /** The object without the fields that differ between runs: UIDs, resource versions and timestamps. */
    readonly object: unknown
  }[]
  readonly events: readonly {
    readonly type: string
    readonly reason: string
    readonly about: string
    readonly message: string
    readonly count: number
  }[]
  /** The lists were truncated. */
  readonly isCut: boolean
}

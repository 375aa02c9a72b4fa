// The timeline and the outcome of a run.

/** What one finds one's way through a run by. `what` and `values` choose a sentence in the reader's language. */
export type Landmark = {
  readonly record: number
  readonly atMs: number
  /** Of what lasts, when it was over; absent: it goes on, or is a moment. */
  readonly endMs?: number
  /** So many of the same sort at about that time, told as one; absent: one. */
  readonly count?: number
  readonly lane: 'you' | 'fault' | 'rollout' | 'pod' | 'node'
  /** A recorded input's or a fault's type, `rollout`, `ready`, `unready`, `panicked`. */
  readonly what: string
  readonly values: Readonly<Record<string, string | number>>
  /** uid of the object that it is about, or ''. */
  readonly about: string
}

export type TimelineView = {
  readonly fromMs: number
  readonly toMs: number
  readonly landmarks: readonly Landmark[]
  /** Messages a virtual second in each part: what a person's actions led to, and what the cluster does of its own accord. */
  readonly yours: readonly number[]
  readonly others: readonly number[]
}

/** How a run stands, for comparing it with another. */
export type RunOutcome = {
  readonly nowMs: number
  readonly hash: string
  readonly objects: readonly {
    readonly kind: string
    readonly namespace: string
    readonly name: string
    /** Topmost owner as `Kind name`, or ''. */
    readonly owner: string
    readonly status: string
    /** The object without what differs from run to run (uids, revisions, times). */
    readonly object: unknown
  }[]
  readonly events: readonly {
    readonly type: string
    readonly reason: string
    readonly about: string
    readonly message: string
    readonly count: number
  }[]
  /** There was more than is told. */
  readonly isCut: boolean
}

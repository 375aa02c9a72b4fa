// The status of a member.

/** What this member is, for `endpoint status` and for its card. */
export type ServerStatus = {
  /** '' when nobody leads. */
  readonly leader: string
  readonly raftTerm: number
  readonly raftIndex: number
  readonly raftAppliedIndex: number
  readonly dbSizeBytes: number
  readonly dbSizeInUseBytes: number
  readonly isLearner: boolean
  readonly errors: readonly string[]
}

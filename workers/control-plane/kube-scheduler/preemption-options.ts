// Limits on the search for preemption candidates.
export type PreemptionOptions = {
  /** The search looks for at least this many candidate nodes, or `candidatePercentage` of the nodes if that is more. */
  readonly leastCandidates: number
  readonly candidatePercentage: number
}

export const defaultPreemptionOptions: PreemptionOptions = { leastCandidates: 100, candidatePercentage: 10 }

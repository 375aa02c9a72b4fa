// The result of rehearsing an update or a failure in a copy of the run.
import type { Sentence } from './problems.ts'

export type RehearsalScenario = 'rollout' | 'drain' | 'node-failure'

export type Rehearsal = {
  readonly scenario: RehearsalScenario
  readonly completed: boolean
  /** The longest time for which a Service had no ready pod. */
  readonly unavailableSeconds: number
  readonly failedRequests: number
  /** What happened, and why. */
  readonly message: Sentence
}

// The result of rehearsing an update or a failure in a copy of the run.
import type { Sentence } from './problems.ts'
import type { Recording } from './recording.ts'

export type RehearsalScenario = 'rollout' | 'drain' | 'node-failure'

export type RehearsalOutcome = 'survived' | 'degraded' | 'outage' | 'stuck' | 'not-rehearsed'

export type Rehearsal = {
  readonly scenario: RehearsalScenario
  readonly outcome: RehearsalOutcome
  /** False only if the outcome is `stuck`. */
  readonly completed: boolean
  /** The longest time for which a Service had no ready pod. */
  readonly unavailableSeconds: number
  readonly failedRequests: number
  readonly totalRequests: number
  /** What happened, and why. */
  readonly message: Sentence
  /** The application's images that ran as stand-ins without a description, whose behavior is an assumption. */
  readonly standIns: readonly string[]
}

export type RehearsalRun = {
  readonly result: Rehearsal
  /** The user's run, followed by the inputs of the scenario. */
  readonly recording: Recording
  /** The part to watch, the name of the view that shows it, and the speed at which to play it. */
  readonly clip: { readonly fromMs: number; readonly untilMs: number; readonly view: string; readonly speed: number }
}

export type RehearsalApi = {
  /** Continues a copy of `run`. Without a namespace, the application is everything but the cluster's own add-ons. */
  rehearse(run: Recording, scenario: RehearsalScenario, namespace: string | undefined): Promise<RehearsalRun>
}

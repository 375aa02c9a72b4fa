import type { Sentence } from '../../contract/problems.ts'
import type { Workload } from './application.ts'
import type { Outage } from './outage-log.ts'
import type { RehearsalSession } from './rehearsal-session.ts'

export type ScenarioReport = {
  /** `pods-missing` ran to its end, but not all pods are back. `skipped` had nothing to act on. */
  readonly end: 'recovered' | 'pods-missing' | 'blocked' | 'skipped'
  /** The summary first, then the reasons. */
  readonly sentences: readonly Sentence[]
  /** Set if something other than an outage or failed requests is worth watching. */
  readonly moment?: { readonly atMs: number; readonly view: string }
}

export type Scenario = {
  /** To all Services together. A long scenario needs fewer to show its effects. */
  readonly requestsPerSecond: number
  run(session: RehearsalSession): Promise<ScenarioReport>
  /** Why a Service lost all its pods at once. */
  explain(outage: Outage): Sentence | undefined
}

export function workloadView({ metadata }: Pick<Workload, 'metadata'>): string {
  return `workload:${metadata.namespace}/${metadata.name}`
}

// An experiment is the same run with another value of one field. Each value and seed is one trial.
import type { ActionResult, ChartModel, ChartSubject } from './chart.ts'
import type { FieldAddress, Recording } from './recording.ts'

export type StoredField = { readonly uid: string; readonly path: FieldAddress['path'] }

/** A workload's `namespace/name`, or a field of the workload or of an object that bears on it. */
export type ExperimentQuery = { readonly workload: string } | StoredField

export type Topic = 'rollout' | 'load' | 'node'

export type Variable = FieldAddress & {
  readonly label: string
  readonly topics: readonly Topic[]
  /** The user's. Undefined stands for an absent field, here and in `candidates`. */
  readonly value: unknown
  readonly candidates: readonly unknown[]
} & ({ readonly uid: string } | { readonly newObject: object })

/** What followed an action, and how much of the run a trial repeats for it. */
export type Episode = {
  readonly result: ActionResult
  readonly topic: Topic
  /** Inputs up to this time are repeated, and a trial lasts at least as long. */
  readonly untilMs: number
  /** A load kept the workload from settling, so every trial ends at `untilMs`. */
  readonly isCutOff: boolean
  /** The workload had settled before the action. */
  readonly isFromRest: boolean
}

/** What the trials of an experiment share. */
export type Original = {
  readonly subject: ChartSubject
  /** Of the traffic. */
  readonly target: string | undefined
  readonly recording: Recording
  /** By the index of an input: when it ended. */
  readonly endsMs: ReadonlyMap<number, number>
}

export type ExperimentPlan = Original & {
  /** Oldest first. */
  readonly episodes: readonly Episode[]
  /** The one that was asked for comes first. */
  readonly variables: readonly Variable[]
}

export type TrialRequest = Original & {
  readonly episode: Episode
  readonly variable: Variable
  readonly value: unknown
  /** Added to the run's seed. */
  readonly seedOffset: number
}

export type TrialNumbers = Pick<ActionResult, 'tookMs' | 'requests' | 'failed' | 'fewestServing' | 'mostExisting'> & {
  /** The highest over five seconds. */
  readonly p95Ms: number
  /** The sum of the pods' lifetimes within `spanMs`, after which `lastPods` remained. */
  readonly podMs: number
  readonly spanMs: number
  readonly lastPods: number
}

export type TrialOutcome =
  | { readonly type: 'done'; readonly numbers: TrialNumbers }
  /** An input that had succeeded failed. */
  | { readonly type: 'failed'; readonly input: string; readonly message: string }
  | { readonly type: 'blocked'; readonly input: string }
  | { readonly type: 'unsettled' }
  /** No input of the run wrote the field with the user's value. */
  | { readonly type: 'unused' }

export type TrialResult = {
  readonly outcome: TrialOutcome
  /** The images that ran as stand-ins without a description. */
  readonly standIns: readonly string[]
  /** Only for the run's own seed. `atMs` is the time of the episode's first action. */
  readonly shown?: { readonly chart: ChartModel; readonly recording: Recording; readonly atMs: number }
}

export type ExperimentApi = {
  /** Undefined if the field bears on no workload. It records no input. */
  planExperiment(query: ExperimentQuery): Promise<ExperimentPlan | undefined>
  /** `typed` is YAML. The error is the API server's, or empty if the text is no YAML. */
  readValue(variable: Variable, typed: string): Promise<{ readonly value: unknown } | { readonly error: string }>
  runTrial(request: TrialRequest): Promise<TrialResult>
}

// What was measured of one subject over a span of the run, in steps of equal length.
import type { Landmark } from './timeline.ts'
import type { FailureCause } from './traffic.ts'

/** One value for each step. Null is a gap. */
export type Values = readonly (number | null)[]

/**
 * Counts of pods, millicores and bytes. A workload's CPU is the mean of its running pods, and its memory that of the fullest.
 * A step that covers several values has the lowest of `ready` and `serving`, the mean of `cpu` and `throttled`, and else the highest.
 */
export type Quantity =
  | 'wanted'
  /** Neither terminating nor finished. */
  | 'existing'
  | 'ready'
  /** Ready, listening, and on a machine that is on and can be reached. */
  | 'serving'
  /** Those of `serving` that are not of the newest revision. */
  | 'servingEarlier'
  /** The bounds of a rollout in progress. */
  | 'minAvailable'
  | 'maxExisting'
  /** The autoscaler's. */
  | 'maxReplicas'
  /** The share of periods in which the CPU limit was reached. */
  | 'throttled'
  | `${'cpu' | 'memory'}${'' | 'Request' | 'Limit' | 'Capacity' | 'Target' | 'Seen'}`

export type ActionEvent = { readonly type: 'action' } & Pick<Landmark, 'atMs' | 'what' | 'values' | 'lane'>

/** Something that happened at `atMs`, or a wait from then on. A wait without `untilMs` is still going on. */
export type ChartEvent = { readonly atMs: number } & (
  | ActionEvent
  | { readonly type: 'autoscale'; readonly from: number; readonly to: number }
  | { readonly type: 'oom-kill' | 'liveness-kill' }
  /** A readiness probe has taken a ready pod out. Others that follow within a minute are left out. */
  | { readonly type: 'unready' }
  /** The run was restored from a checkpoint, which interrupts its traffic for some seconds. */
  | { readonly type: 'reopened' }
  | { readonly type: 'wait'; readonly wait: Wait; readonly untilMs?: number }
)
export type Wait = 'no-metrics' | 'stabilization' | 'not-ready' | 'toleration' | 'back-off'

/** Where requests were lost. `node-port` is `node-unreachable` at the node that a client entered through. */
export type Loss = FailureCause | 'node-port'
export type LossCount = { readonly loss: Loss; readonly count: number }

/** What followed an action, until the pods had settled and no request failed. */
export type ActionResult = {
  /** With those that came meanwhile. */
  readonly actions: readonly ActionEvent[]
  readonly atMs: number
  readonly tookMs: number
  readonly isOver: boolean
  readonly requests: number
  readonly failed: number
  readonly failingMs: number
  /** Most frequent first. */
  readonly losses: readonly LossCount[]
  /** Only under traffic. */
  readonly fewestServing?: number
  readonly mostExisting?: number
}

/** Failures that follow each other closely. */
export type FailurePeriod = {
  readonly fromMs: number
  readonly untilMs: number
  readonly failed: number
  /** Most frequent first. */
  readonly causes: readonly Loss[]
}

/** A request counts when it ends. */
export type RequestChart = {
  readonly target: string
  /** A second. */
  readonly succeeded: Values
  readonly failed: Values
  /** Of the successful requests, to within 3%. */
  readonly medianMs: Values
  readonly p95Ms: Values
  readonly totals: { readonly succeeded: number; readonly failed: number }
  readonly failures: readonly FailurePeriod[]
}

export type ChartSubject = {
  readonly type: 'workload' | 'pod' | 'node'
  /** `namespace/name`, or a node's name. */
  readonly name: string
}

export type ChartModel = {
  readonly subject?: ChartSubject
  readonly fromMs: number
  /** Where the data ends. The last step may be shorter. */
  readonly untilMs: number
  /** Where the axis ends. It moves seldom. */
  readonly toMs: number
  readonly stepMs: number
  readonly requests?: RequestChart
  /** Only those that have a value in the span. */
  readonly series: Readonly<Partial<Record<Quantity, Values>>>
  /** The images of the newest revision and of the one before it, if they differ. */
  readonly revisions?: readonly [newest: string, earlier: string]
  /** Oldest first. */
  readonly events: readonly ChartEvent[]
  /** The last ones up to the time shown, oldest first. They may be older than the span. */
  readonly results: readonly ActionResult[]
}

export type ChartRequest = {
  /** The longest axis. Default: the whole run. */
  readonly spanMs: number
  /** Whether a past moment's chart has what came after it. */
  readonly showsFuture: boolean
}

/** The model of `charts:NAME`, whose chart is that of the view's result. */
export type ChartsModel = { readonly subject: ChartSubject | undefined }

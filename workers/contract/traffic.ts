// Generated traffic: requests to a Service, an Ingress or a Gateway, and their results.
import type { TrafficFault, TrafficSettings } from './fault.ts'

/** Why a request failed. docs/traffic.md explains each. */
export type FailureCause =
  | 'no-address'
  | 'name-not-found'
  | 'dns-unavailable'
  | 'no-route'
  | 'no-backend'
  | 'no-endpoints'
  | 'policy'
  | 'node-unreachable'
  | 'dropped'
  | 'not-listening'
  | 'pod-terminating'
  | 'reset'
  | 'timeout'
  | 'overloaded'
  | 'http-error'
  | 'dependency'
  | 'tls'
  | 'redirect-loop'

/** Where on its way a request stopped. `entry` is the Ingress or Gateway. */
export type RequestStage = 'client' | 'dns' | 'entry' | 'service' | 'network' | 'pod'

export type RequestFailure = {
  readonly cause: FailureCause
  readonly stage: RequestStage
  /** The machine on which it stopped, or ''. */
  readonly machine: string
  /** What the client saw: an error message or an HTTP status line. */
  readonly error: string
  /** The unreachable node is the one that the client entered through. */
  readonly isAtEntry?: true
  /** `namespace/name` of the NetworkPolicies that denied it. */
  readonly policy?: string
  /** Set if the cause is `dependency`. */
  readonly assumed?: FailedDependency
  /** Set if it looks like overload, and a workload on its way is overloaded under an assumed cost. */
  readonly assumedCost?: AssumedCost
}

/** The CPU time of a request in a workload, as `namespace/name`, whose image has no known cost. */
export type AssumedCost = { readonly workload: string; readonly cpuMs: number }

/** With the running load that is charged at this cost. */
export type ChargedCost = AssumedCost & { readonly fault: TrafficFault }

/** The last of a chain of assumed calls. */
export type FailedDependency = {
  /** `namespace/name` of the pod that made the last call. */
  readonly caller: string
  /** `namespace/name` of each Service that was called, from the responding stand-in on. The last one failed. */
  readonly services: readonly string[]
  /** The key of the caller's setting that names that Service. */
  readonly source: string
  readonly reason: string
}

export type TrafficRequest = {
  /** Counts from 1 within its flow. */
  readonly id: number
  readonly sentAtMs: number
  /** Before any redirect. Absent if the target has no address. */
  readonly url?: string
  /** `namespace/name` of the Service that it is meant for, if that is a single one. */
  readonly service?: string
  /** Absent while it is in flight. */
  readonly doneAtMs?: number
  /** The backend that it was routed to. */
  readonly pod?: { readonly uid: string; readonly name: string }
  readonly failure?: RequestFailure
}

export type TrafficTotals = {
  readonly succeeded: number
  readonly failed: number
  readonly causes: Readonly<Partial<Record<FailureCause, number>>>
}

/** What fails at the time shown. */
export type TrafficImpact = {
  /** The paths of the failing routes, with their hosts if those differ. Empty if the traffic has only one route. */
  readonly routes: readonly string[]
  /** Those that fail for another reason. */
  readonly otherRoutes: readonly string[]
  /** Other requests on `routes` succeed. */
  readonly isPartial: boolean
  /** The latest that failed on the first route. */
  readonly request: TrafficRequest
  readonly culprit?: TrafficCulprit
}

/** The Service at which failing requests, or the calls that are made for them, end. */
export type TrafficCulprit = {
  readonly service: string
  readonly state: 'missing' | 'no-ready-pod' | 'unreachable' | 'errors'
  /** The workload that calls it, unless the clients do. */
  readonly caller?: string
  /** The setting from which the call is assumed. */
  readonly assumedFrom?: string
}

/** One target's traffic at the time shown. */
export type TrafficModel = TrafficTotals & {
  /** `service/default/shop`. */
  readonly target: string
  /** 0 once it has been stopped. */
  readonly perSecond: number
  readonly settings: TrafficSettings
  /** The latest requests, for animation. */
  readonly recent: readonly TrafficRequest[]
  readonly lastFailure?: TrafficRequest
  readonly impact?: TrafficImpact
}

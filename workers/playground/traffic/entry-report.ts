import type { AssumedCost, ChargedCost } from '../../contract/traffic.ts'

/** The source of the traffic generator's state records. */
export const entrySource = 'traffic/entry'

/** Where the latest flow of requests connects. */
export type EntryReport = {
  /** As in `TrafficFault`. */
  readonly target: string
  /** One of its addresses, as `host:port`, or ''. */
  readonly address: string
  /** The node that sends the requests, or '' if they come from outside. */
  readonly clientNode: string
  readonly isFailing: boolean
  /** The UIDs of the pods whose latest request has failed. */
  readonly failingPods: readonly string[]
  /** The UIDs of the pods to which a proxy has passed the latest requests. */
  readonly backends?: readonly string[]
  /** Of the workloads that any running load reaches. */
  readonly assumedCosts?: readonly ChargedCost[]
}

/** When requests last waited long in a workload, under an assumed cost. */
export type Overload = AssumedCost & { readonly atMs: number }

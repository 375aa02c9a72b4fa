// Scheduling results.

/** A change that would let a pod fit. */
export type SchedulingFix = {
  readonly change: /** Containers ask for no more than `to` altogether. Quantities. */
    | { readonly type: 'smaller-request'; readonly resource: string; readonly from: string; readonly to: string }
    | { readonly type: 'toleration'; readonly key: string; readonly value: string; readonly effect: string }
    | { readonly type: 'node-label'; readonly node: string; readonly key: string; readonly value: string }
    | { readonly type: 'uncordon'; readonly node: string }
    /** Another pod, that has devices which this one claims. */
    | { readonly type: 'delete-pod'; readonly namespace: string; readonly pod: string }
    /** Another node like `node`, with `needed` of the resource allocatable. */
    | {
        readonly type: 'bigger-node'
        readonly node: string
        readonly resource: string
        readonly needed: string
        readonly has: string
      }
    /** The pod no longer demands it: `field` of its spec, `nodeSelector.disktype`. */
    | { readonly type: 'without'; readonly field: string }
  /** Nodes that the pod would fit on then, all of them. */
  readonly nodes: readonly string[]
  /**
   * What to type to have it, one after the other; of a pod that a controller owns, at the owner's template. None: no
   * command does it (a machine has to be bought).
   */
  readonly commands: readonly string[]
}

export type SchedulingView = {
  /** The node chosen, or ''. */
  readonly chosen: string
  /** The message of FailedScheduling, or ''. */
  readonly message: string
  /** How many nodes were looked at, and how many of them passed. */
  readonly evaluated: number
  readonly feasible: number
  /** Pods (`namespace/name`) that were to make room. */
  readonly victims: readonly string[]
  /** The filters that had a say, in the order in which a node is asked; the first refusal ends it. */
  readonly filters: readonly string[]
  readonly nodes: readonly {
    readonly name: string
    /** '' when it passed all filters. */
    readonly rejectedBy: string
    readonly reasons: readonly string[]
    readonly total: number
    readonly scores: readonly {
      readonly plugin: string
      readonly raw: number
      readonly normalized: number
      readonly weight: number
    }[]
  }[]
}

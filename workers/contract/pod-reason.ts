// Why a pod does not run, and how each node answers it. The page has a few words for each reason.

/** Why a scheduler filter rejects a node. `no-fit` stands for any other filter, or for several reasons. */
export type NodeRejection =
  | 'cpu'
  | 'memory'
  | 'resources'
  | 'pod-limit'
  | 'taint'
  | 'cordon'
  | 'labels'
  | 'host-port'
  | 'affinity'
  | 'spread'
  | 'claim-missing'
  | 'volume'
  | 'devices'
  | 'no-fit'

export type PodReason =
  | NodeRejection
  | 'gated'
  | 'preempting'
  | 'other-scheduler'
  | 'no-scheduler'
  | 'no-kubelet'
  | 'secret'
  | 'config-map'
  | 'key'
  | 'config'
  | 'mount'
  | 'sandbox'
  | 'image-missing'
  | 'image-denied'
  | 'image-name'
  | 'image-pull'
  | 'start'
  | 'crashing'
  | 'exiting'
  | 'init'
  | 'out-of-memory'
  | 'starting'
  | 'readiness'
  | 'liveness'
  | 'startup'

/** A node without a `rejection` fits. It has no `score` if it was not compared with another. */
export type NodeVerdict = { readonly machine: string; readonly rejection?: NodeRejection; readonly score?: number }

export type NodeVerdicts = {
  readonly nodes: readonly NodeVerdict[]
  /** The machine that won, if any. */
  readonly chosen?: string
  /** In a large cluster, the numbers of evaluated nodes that `nodes` leaves out. */
  readonly unlisted?: readonly { readonly rejection?: NodeRejection; readonly count: number }[]
}

// The types and helpers of the scheduling framework: filters, scorers and the cluster events that requeue pods.
//
// A scheduling cycle is synchronous, so the node cache cannot change during it. Unlike Kubernetes, plugins therefore
// read the cache directly instead of a snapshot.

import type { Node, Pod } from '../../apis/core/types.ts'
import type { NodeInfo } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'

/** Why a pod cannot run on a node. Preemption cannot help if the code is `UnschedulableAndUnresolvable`. */
export type Rejection = {
  readonly plugin: string
  readonly code: 'Unschedulable' | 'UnschedulableAndUnresolvable'
  readonly reasons: readonly string[]
}

/** A filter plugin's state and check for one pod, valid for one cycle. */
export type NodeFilter = {
  /**
   * A cache key for everything that the result depends on, apart from the node itself. Results are reused until the
   * node changes. Omit it if the result also depends on other nodes.
   */
  readonly question?: string
  /** Restricts the candidates to these nodes. Undefined allows all. */
  readonly nodeNames?: ReadonlySet<string>
  check(node: NodeInfo): Rejection | undefined
  /** Update the state as if `pod` were added to or removed from the node, for plugins that count pods across nodes. */
  addPod?(pod: PodInfo, node: NodeInfo): void
  removePod?(pod: PodInfo, node: NodeInfo): void
}

/** A score plugin's state and scoring function for one pod, valid for one cycle. */
export type NodeScorer = {
  /** A cache key, as in `NodeFilter`. */
  readonly question?: string
  score(node: NodeInfo): number
  /** Scales the scores in place to the range 0 to 100. */
  normalize?(scores: number[], nodes: readonly NodeInfo[]): void
}

/** Something happened in the cluster that could make an unschedulable pod schedulable. */
export type ClusterEvent =
  | { readonly type: 'node-added'; readonly node: Node }
  | { readonly type: 'node-changed'; readonly node: Node; readonly old: Node; readonly changed: NodeChange }
  | { readonly type: 'node-deleted'; readonly node: Node }
  | { readonly type: 'pod-assigned'; readonly pod: Pod }
  /** The labels or spec of a scheduled pod, or of the pending pod itself, changed. */
  | { readonly type: 'pod-changed'; readonly pod: Pod; readonly old: Pod }
  /** Includes a pod that has terminated, and so released its resources. */
  | { readonly type: 'pod-deleted'; readonly pod: Pod }
  /** A PersistentVolumeClaim, PersistentVolume or StorageClass changed. */
  | { readonly type: 'storage-changed' }
  /** A ResourceClaim, DeviceClass or ResourceSlice changed. The devices module decides which pods that helps. */
  | { readonly type: 'devices-changed'; helps(pod: PodInfo): boolean }

/** Which of the node's fields that affect scheduling have changed. */
export type NodeChange = {
  readonly labels: boolean
  readonly taints: boolean
  readonly unschedulable: boolean
  readonly allocatable: boolean
}

/** A plugin failed, and the pod is retried. `step` is a text such as `PreBind plugin "VolumeBinding"`. */
export class PluginError extends Error {
  constructor(step: string, message: string) {
    super(`running ${step}: ${message}`)
  }
}

export const maxNodeScore = 100

export function isRejection(outcome: NodeFilter | Rejection | undefined): outcome is Rejection {
  return outcome !== undefined && 'code' in outcome
}

/** A queueing hint for plugins that depend on the pending pod's own spec. */
export function isOwnChange({ pod: changed }: { readonly pod: Pod }, pod: PodInfo): boolean {
  return changed.metadata.uid === pod.uid
}

/** Runs the filters in order, and returns the first rejection. */
export function runFilters(filters: readonly NodeFilter[], node: NodeInfo): Rejection | undefined {
  for (const filter of filters) {
    const rejection = filter.check(node)
    if (rejection) return rejection
  }
  return undefined
}

/** Scales scores so that the highest is 100 (or, reversed, the lowest). Like DefaultNormalizeScore. */
export function normalizeToHighest(scores: number[], reverse: boolean): void {
  let highest = 0
  for (const score of scores) if (score > highest) highest = score
  for (let i = 0; i < scores.length; i++) {
    const scaled = highest === 0 ? 0 : Math.floor((maxNodeScore * (scores[i] as number)) / highest)
    scores[i] = reverse ? maxNodeScore - scaled : scaled
  }
}

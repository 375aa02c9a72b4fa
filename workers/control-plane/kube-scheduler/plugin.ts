// The interface of a scheduler plugin, and the queueing hints that decide which events requeue a pod that it rejected.

import type { ClusterEvent, NodeFilter, NodeScorer, Rejection } from './framework.ts'
import type { NodeCache } from './node-cache.ts'
import type { NodeInfo } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'

export type Plugin = {
  readonly name: string
  /** The multiplier of its scores. */
  readonly weight?: number
  /** Keeps a pod out of the active queue. Like PreEnqueue. */
  gate?(pod: PodInfo): Rejection | undefined
  /**
   * Called once per cycle. Returns a filter, undefined to skip the plugin, or a rejection for all nodes. Like
   * PreFilter.
   */
  filter?(pod: PodInfo, cache: NodeCache): NodeFilter | Rejection | undefined
  /** Like PreScore; `feasible` are the nodes that will be scored. */
  score?(pod: PodInfo, cache: NodeCache, feasible: readonly NodeInfo[]): NodeScorer | undefined
  readonly hints?: QueueingHints
  /**
   * The plugin's own hints cover taint changes. For other plugins with a `node-added` hint, any such change is a new
   * node.
   */
  readonly judgesTaints?: boolean
}

/** Whether `event` could undo the plugin's rejection of the pod. */
export function mayHelp(plugin: Plugin, event: ClusterEvent, pod: PodInfo): boolean {
  const hint = plugin.hints?.[event.type] as ((event: ClusterEvent, pod: PodInfo) => boolean) | undefined
  return countsAsNewNode(plugin, event) || (hint?.(event, pod) ?? false)
}

/** Whether the plugin has a hint for this type of event. */
export function concerns(plugin: Plugin, event: ClusterEvent): boolean {
  return plugin.hints?.[event.type] !== undefined || countsAsNewNode(plugin, event)
}

/** For each sort of event, whether it could undo a plugin's rejection of the pod. Like QueueingHintFn. */
type QueueingHints = {
  readonly [Type in ClusterEvent['type']]?: (event: Extract<ClusterEvent, { type: Type }>, pod: PodInfo) => boolean
}

/** A new node may become usable only later, when its initial taint is removed. Like buildQueueingHintMap. */
function countsAsNewNode({ hints, judgesTaints }: Plugin, event: ClusterEvent): boolean {
  if (event.type !== 'node-changed' || judgesTaints || !hints?.['node-added']) return false
  const { changed, node } = event
  return changed.taints || (changed.unschedulable && node.spec?.unschedulable !== true)
}

import type { ClusterEvent, NodeFilter, NodeScorer, Rejection } from './framework.ts'
import type { NodeCache } from './node-cache.ts'
import type { NodeInfo } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'

export type Plugin = {
  readonly name: string
  /** How much its scores count. */
  readonly weight?: number
  /** Refuses a pod before it even queues. Like PreEnqueue. */
  gate?(pod: PodInfo): Rejection | undefined
  /** Looks at the pod once a cycle. Undefined: this plugin has no say; a rejection: no node will do. Like PreFilter. */
  filter?(pod: PodInfo, cache: NodeCache): NodeFilter | Rejection | undefined
  /** Like PreScore; `feasible` are the nodes that will be scored. */
  score?(pod: PodInfo, cache: NodeCache, feasible: readonly NodeInfo[]): NodeScorer | undefined
  readonly hints?: QueueingHints
  /** Says itself which changes of taints could help. To other plugins that wait for new nodes any could be one. */
  readonly judgesTaints?: boolean
}

/** Whether `plugin` thinks that `event` could help the pod. */
export function mayHelp(plugin: Plugin, event: ClusterEvent, pod: PodInfo): boolean {
  const hint = plugin.hints?.[event.type] as ((event: ClusterEvent, pod: PodInfo) => boolean) | undefined
  return countsAsNewNode(plugin, event) || (hint?.(event, pod) ?? false)
}

/** Whether a plugin looks at such events at all. */
export function concerns(plugin: Plugin, event: ClusterEvent): boolean {
  return plugin.hints?.[event.type] !== undefined || countsAsNewNode(plugin, event)
}

/** For each sort of event, whether it could undo a plugin's rejection of the pod. Like QueueingHintFn. */
type QueueingHints = {
  readonly [Type in ClusterEvent['type']]?: (event: Extract<ClusterEvent, { type: Type }>, pod: PodInfo) => boolean
}

/** A node may be there for long and lose the taint of a new one only now. Like buildQueueingHintMap. */
function countsAsNewNode({ hints, judgesTaints }: Plugin, event: ClusterEvent): boolean {
  if (event.type !== 'node-changed' || judgesTaints || !hints?.['node-added']) return false
  const { changed, node } = event
  return changed.taints || (changed.unschedulable && node.spec?.unschedulable !== true)
}

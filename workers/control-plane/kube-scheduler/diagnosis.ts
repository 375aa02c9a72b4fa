// Why a scheduling cycle rejected nodes. Like framework.Diagnosis.
import type { Rejection } from './framework.ts'

export class Diagnosis {
  /** The rejection of each node that failed a filter, in evaluation order. */
  readonly rejections = new Map<string, Rejection>()
  /** The rejection that applies to nodes that were not evaluated. */
  absent: Rejection | undefined
  /** Set if a plugin rejected the pod for all nodes, before any was evaluated. */
  preFilter: Rejection | undefined
  /** The filter plugins that applied to the pod, in order. */
  readonly asked: string[] = []
  /** The result of preemption. */
  postFilterMessage = ''

  /** The rejection that applies to a node. */
  of(nodeName: string): Rejection | undefined {
    return this.rejections.get(nodeName) ?? this.absent ?? this.preFilter
  }

  /** The plugins that rejected the pod. Their queueing hints decide which events requeue it. */
  get plugins(): ReadonlySet<string> {
    const names = new Set<string>()
    if (this.preFilter) names.add(this.preFilter.plugin)
    if (this.absent) names.add(this.absent.plugin)
    for (const rejection of this.rejections.values()) names.add(rejection.plugin)
    return names
  }
}

// Critical pods are never evicted, and preempt other pods when the node is full. Like pkg/kubelet/preemption.
import type { Pod } from '#workers/apis/core/types.ts'
import { isStaticPod } from './static-pods.ts'

const systemCriticalPriority = 2_000_000_000
const qosOrder: readonly unknown[] = ['Guaranteed', 'Burstable', 'BestEffort']

export function isCritical({ metadata, spec }: Pod): boolean {
  return isStaticPod({ metadata }) || (spec.priority ?? 0) >= systemCriticalPriority
}

/** The pods to evict, sparing the higher QoS classes. Undefined if evicting all of them would not be enough. */
export function podsToPreempt(
  running: readonly Pod[],
  fitsBeside: (others: readonly Pod[]) => boolean,
): Pod[] | undefined {
  const kept = running.filter(isCritical)
  if (!fitsBeside(kept)) return undefined
  const rank = ({ status }: Pod) => qosOrder.indexOf(status?.qosClass)
  const victims: Pod[] = []
  for (const pod of running.filter((one) => !isCritical(one)).sort((a, b) => rank(a) - rank(b)))
    (fitsBeside([...kept, pod]) ? kept : victims).push(pod)
  return victims
}

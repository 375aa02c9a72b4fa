import type { Node, Pod, Taint } from '../../apis/core/types.ts'
import { isTolerated } from '../../control-plane/kube-scheduler/plugins/taint-toleration.ts'

/** The taints that keep the pod off the node. */
export function untoleratedTaints({ spec }: Node, pod: Pod): Taint[] {
  return (spec?.taints ?? []).filter(
    (taint) => taint.effect !== 'PreferNoSchedule' && !isTolerated(taint, pod.spec.tolerations ?? []),
  )
}

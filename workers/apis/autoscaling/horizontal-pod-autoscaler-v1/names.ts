import { lazyKind } from '../../lazy-kind.ts'
import { horizontalPodAutoscalerKind } from '../horizontal-pod-autoscaler/names.ts'

/** Scales a workload by CPU utilization. Other settings are stored in annotations. */
export const horizontalPodAutoscalerV1Kind = lazyKind(
  {
    group: 'autoscaling',
    version: 'v1',
    kind: 'HorizontalPodAutoscaler',
    plural: 'horizontalpodautoscalers',
    shortNames: ['hpa'],
    categories: ['all'],
    namespaced: true,
    subresources: ['status'],
    storedAs: horizontalPodAutoscalerKind,
  },
  () => import('./kind.ts'),
)

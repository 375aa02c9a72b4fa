import { lazyKind } from '../../lazy-kind.ts'

/** Scales a workload according to metrics. */
export const horizontalPodAutoscalerKind = lazyKind(
  {
    group: 'autoscaling',
    version: 'v2',
    kind: 'HorizontalPodAutoscaler',
    plural: 'horizontalpodautoscalers',
    shortNames: ['hpa'],
    categories: ['all'],
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

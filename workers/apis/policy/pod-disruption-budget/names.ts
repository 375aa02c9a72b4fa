import { lazyKind } from '../../lazy-kind.ts'

/** Limits how many of the selected pods can be evicted at once. */
export const podDisruptionBudgetKind = lazyKind(
  {
    group: 'policy',
    kind: 'PodDisruptionBudget',
    plural: 'poddisruptionbudgets',
    shortNames: ['pdb'],
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

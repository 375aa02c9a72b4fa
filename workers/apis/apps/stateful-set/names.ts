import { lazyKind } from '../../lazy-kind.ts'

/** Manages pods with stable names and storage. */
export const statefulSetKind = lazyKind(
  {
    group: 'apps',
    kind: 'StatefulSet',
    plural: 'statefulsets',
    shortNames: ['sts'],
    categories: ['all'],
    namespaced: true,
    subresources: ['scale', 'status'],
  },
  () => import('./kind.ts'),
)

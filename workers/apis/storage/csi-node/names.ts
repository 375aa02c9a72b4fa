import { lazyKind } from '../../lazy-kind.ts'

/** Which storage drivers a node has. */
export const csiNodeKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'CSINode',
    plural: 'csinodes',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

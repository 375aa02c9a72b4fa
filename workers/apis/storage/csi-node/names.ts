import { lazyKind } from '../../lazy-kind.ts'

/** The CSI drivers that are installed on a node. */
export const csiNodeKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'CSINode',
    plural: 'csinodes',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

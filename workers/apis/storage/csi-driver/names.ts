import { lazyKind } from '../../lazy-kind.ts'

/** The capabilities of a CSI driver. */
export const csiDriverKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'CSIDriver',
    plural: 'csidrivers',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

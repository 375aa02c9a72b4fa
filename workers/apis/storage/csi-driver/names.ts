import { lazyKind } from '../../lazy-kind.ts'

/** What a storage driver can do. */
export const csiDriverKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'CSIDriver',
    plural: 'csidrivers',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** The available capacity of a storage class in one topology segment. */
export const csiStorageCapacityKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'CSIStorageCapacity',
    plural: 'csistoragecapacities',
    namespaced: true,
  },
  () => import('./kind.ts'),
)

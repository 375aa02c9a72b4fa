import { lazyKind } from '../../lazy-kind.ts'

/** A piece of storage in the cluster. */
export const persistentVolumeKind = lazyKind(
  {
    group: '',
    kind: 'PersistentVolume',
    plural: 'persistentvolumes',
    shortNames: ['pv'],
    namespaced: false,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

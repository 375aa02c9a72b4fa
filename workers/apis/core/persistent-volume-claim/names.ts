import { lazyKind } from '../../lazy-kind.ts'

/** A request for storage, which binds to a PersistentVolume. */
export const persistentVolumeClaimKind = lazyKind(
  {
    group: '',
    kind: 'PersistentVolumeClaim',
    plural: 'persistentvolumeclaims',
    shortNames: ['pvc'],
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** A wish for storage, which a PersistentVolume fulfils. */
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

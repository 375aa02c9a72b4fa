import { lazyKind } from '../../lazy-kind.ts'

/** Volume attributes that can be modified while the volume is in use. */
export const volumeAttributesClassKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'VolumeAttributesClass',
    plural: 'volumeattributesclasses',
    shortNames: ['vac'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)

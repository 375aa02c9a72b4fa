import { lazyKind } from '../../lazy-kind.ts'

/** What of a volume can be changed while it is in use. */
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

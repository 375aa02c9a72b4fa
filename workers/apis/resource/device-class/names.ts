import { lazyKind } from '../../lazy-kind.ts'

/** A sort of devices. */
export const deviceClassKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'DeviceClass',
    plural: 'deviceclasses',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

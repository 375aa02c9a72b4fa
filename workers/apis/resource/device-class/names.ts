import { lazyKind } from '../../lazy-kind.ts'

/** A category of devices that claims can request. */
export const deviceClassKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'DeviceClass',
    plural: 'deviceclasses',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

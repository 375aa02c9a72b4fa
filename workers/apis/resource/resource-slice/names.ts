import { lazyKind } from '../../lazy-kind.ts'

/** Devices that a driver has to offer. */
export const resourceSliceKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'ResourceSlice',
    plural: 'resourceslices',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** The devices that a driver publishes. */
export const resourceSliceKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'ResourceSlice',
    plural: 'resourceslices',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

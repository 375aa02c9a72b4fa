import { lazyKind } from '../../lazy-kind.ts'

/** A request for devices. */
export const resourceClaimKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'ResourceClaim',
    plural: 'resourceclaims',
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

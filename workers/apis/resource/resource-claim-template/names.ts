import { lazyKind } from '../../lazy-kind.ts'

/** What the ResourceClaim of each pod is made from. */
export const resourceClaimTemplateKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'ResourceClaimTemplate',
    plural: 'resourceclaimtemplates',
    namespaced: true,
  },
  () => import('./kind.ts'),
)

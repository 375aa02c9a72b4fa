import { lazyKind } from '../../lazy-kind.ts'

/** A template from which a ResourceClaim is created for each pod. */
export const resourceClaimTemplateKind = lazyKind(
  {
    group: 'resource.k8s.io',
    kind: 'ResourceClaimTemplate',
    plural: 'resourceclaimtemplates',
    namespaced: true,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** Restricts the ingress and egress traffic of the pods that it selects. */
export const networkPolicyKind = lazyKind(
  {
    group: 'networking.k8s.io',
    kind: 'NetworkPolicy',
    plural: 'networkpolicies',
    shortNames: ['netpol'],
    namespaced: true,
  },
  () => import('./kind.ts'),
)

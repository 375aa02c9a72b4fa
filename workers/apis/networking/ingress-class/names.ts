import { lazyKind } from '../../lazy-kind.ts'

/** Names the controller that implements an Ingress. */
export const ingressClassKind = lazyKind(
  {
    group: 'networking.k8s.io',
    kind: 'IngressClass',
    plural: 'ingressclasses',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

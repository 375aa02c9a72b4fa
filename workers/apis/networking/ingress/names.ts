import { lazyKind } from '../../lazy-kind.ts'

/** Routes external HTTP requests to Services by host and path. */
export const ingressKind = lazyKind(
  {
    group: 'networking.k8s.io',
    kind: 'Ingress',
    plural: 'ingresses',
    shortNames: ['ing'],
    namespaced: true,
    subresources: ['status'],
    storagePrefix: '/registry/ingress',
  },
  () => import('./kind.ts'),
)

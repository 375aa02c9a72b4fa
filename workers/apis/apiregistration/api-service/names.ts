import { lazyKind } from '../../lazy-kind.ts'

/** Registers the server of an API group version: this API server, or one behind a Service. */
export const apiServiceKind = lazyKind(
  {
    group: 'apiregistration.k8s.io',
    kind: 'APIService',
    plural: 'apiservices',
    categories: ['api-extensions'],
    namespaced: false,
    subresources: ['status'],
    storagePrefix: '/registry/apiregistration.k8s.io/apiservices',
  },
  () => import('./kind.ts'),
)

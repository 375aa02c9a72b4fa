import { lazyKind } from '../../lazy-kind.ts'

/** Defines a custom kind for the API server to serve. */
export const customResourceDefinitionKind = lazyKind(
  {
    group: 'apiextensions.k8s.io',
    kind: 'CustomResourceDefinition',
    plural: 'customresourcedefinitions',
    shortNames: ['crd', 'crds'],
    categories: ['api-extensions'],
    namespaced: false,
    subresources: ['status'],
    storagePrefix: '/registry/apiextensions.k8s.io/customresourcedefinitions',
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** Selects a container runtime configuration. */
export const runtimeClassKind = lazyKind(
  {
    group: 'node.k8s.io',
    kind: 'RuntimeClass',
    plural: 'runtimeclasses',
    namespaced: false,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** Classifies API requests into flows, and assigns them a priority level. */
export const flowSchemaKind = lazyKind(
  {
    group: 'flowcontrol.apiserver.k8s.io',
    kind: 'FlowSchema',
    plural: 'flowschemas',
    namespaced: false,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

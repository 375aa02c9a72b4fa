import { lazyKind } from '../../lazy-kind.ts'

/** The API server's concurrency limit for one priority level. */
export const priorityLevelConfigurationKind = lazyKind(
  {
    group: 'flowcontrol.apiserver.k8s.io',
    kind: 'PriorityLevelConfiguration',
    plural: 'prioritylevelconfigurations',
    namespaced: false,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

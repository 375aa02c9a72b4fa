import { lazyKind } from '../../lazy-kind.ts'

/** Limits the total resource usage of a namespace. */
export const resourceQuotaKind = lazyKind(
  {
    group: '',
    kind: 'ResourceQuota',
    plural: 'resourcequotas',
    shortNames: ['quota'],
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

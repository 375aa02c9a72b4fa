import { lazyKind } from '../../lazy-kind.ts'

/** Creates Jobs on a schedule. */
export const cronJobKind = lazyKind(
  {
    group: 'batch',
    kind: 'CronJob',
    plural: 'cronjobs',
    shortNames: ['cj'],
    categories: ['all'],
    namespaced: true,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)

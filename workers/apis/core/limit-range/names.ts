import { lazyKind } from '../../lazy-kind.ts'

/** Resource bounds and defaults for the pods and claims of a namespace. */
export const limitRangeKind = lazyKind(
  {
    group: '',
    kind: 'LimitRange',
    plural: 'limitranges',
    shortNames: ['limits'],
    namespaced: true,
  },
  () => import('./kind.ts'),
)

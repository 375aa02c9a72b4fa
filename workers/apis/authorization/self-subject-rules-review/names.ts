import { lazyKind } from '../../lazy-kind.ts'

/** Lists the actions that the requesting user may perform in a namespace. */
export const selfSubjectRulesReviewKind = lazyKind(
  {
    group: 'authorization.k8s.io',
    kind: 'SelfSubjectRulesReview',
    plural: 'selfsubjectrulesreviews',
    namespaced: false,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

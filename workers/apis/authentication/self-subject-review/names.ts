import { lazyKind } from '../../lazy-kind.ts'

/** Asks who oneself is. */
export const selfSubjectReviewKind = lazyKind(
  {
    group: 'authentication.k8s.io',
    kind: 'SelfSubjectReview',
    plural: 'selfsubjectreviews',
    namespaced: false,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

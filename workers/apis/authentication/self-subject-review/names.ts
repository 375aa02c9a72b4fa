import { lazyKind } from '../../lazy-kind.ts'

/** Returns the identity of the requesting user. */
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

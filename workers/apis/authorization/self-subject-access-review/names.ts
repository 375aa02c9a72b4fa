import { lazyKind } from '../../lazy-kind.ts'

/** Asks whether oneself may do something. */
export const selfSubjectAccessReviewKind = lazyKind(
  {
    group: 'authorization.k8s.io',
    kind: 'SelfSubjectAccessReview',
    plural: 'selfsubjectaccessreviews',
    namespaced: false,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

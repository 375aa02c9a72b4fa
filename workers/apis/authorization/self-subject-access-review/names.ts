import { lazyKind } from '../../lazy-kind.ts'

/** Checks whether the requesting user may perform an action. */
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

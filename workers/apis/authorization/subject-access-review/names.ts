import { lazyKind } from '../../lazy-kind.ts'

/** Checks whether a user may perform an action. */
export const subjectAccessReviewKind = lazyKind(
  {
    group: 'authorization.k8s.io',
    kind: 'SubjectAccessReview',
    plural: 'subjectaccessreviews',
    namespaced: false,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** Checks whether a user may perform an action in a namespace. */
export const localSubjectAccessReviewKind = lazyKind(
  {
    group: 'authorization.k8s.io',
    kind: 'LocalSubjectAccessReview',
    plural: 'localsubjectaccessreviews',
    namespaced: true,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

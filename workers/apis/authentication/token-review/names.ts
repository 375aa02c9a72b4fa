import { lazyKind } from '../../lazy-kind.ts'

/** Authenticates a token. */
export const tokenReviewKind = lazyKind(
  {
    group: 'authentication.k8s.io',
    kind: 'TokenReview',
    plural: 'tokenreviews',
    namespaced: false,
    verbs: ['create'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

import { lazyKind } from '../../lazy-kind.ts'

/** Holds sensitive values, such as passwords and keys. */
export const secretKind = lazyKind(
  {
    group: '',
    kind: 'Secret',
    plural: 'secrets',
    namespaced: true,
  },
  () => import('./kind.ts'),
)

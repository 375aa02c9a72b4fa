import { lazyKind } from '../../lazy-kind.ts'

/** A template on its own. No controller reads it. */
export const podTemplateKind = lazyKind(
  {
    group: '',
    kind: 'PodTemplate',
    plural: 'podtemplates',
    namespaced: true,
  },
  () => import('./kind.ts'),
)

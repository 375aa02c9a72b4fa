import { lazyKind } from '../../lazy-kind.ts'

/** The self-reported health of a control plane component. */
export const componentStatusKind = lazyKind(
  {
    group: '',
    kind: 'ComponentStatus',
    plural: 'componentstatuses',
    shortNames: ['cs'],
    namespaced: false,
    verbs: ['get', 'list'],
    storagePrefix: '',
    isVirtual: true,
  },
  () => import('./kind.ts'),
)

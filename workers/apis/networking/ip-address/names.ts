import { lazyKind } from '../../lazy-kind.ts'

/** A cluster IP that is taken, and by whom. */
export const ipAddressKind = lazyKind(
  {
    group: 'networking.k8s.io',
    kind: 'IPAddress',
    plural: 'ipaddresses',
    shortNames: ['ip'],
    namespaced: false,
  },
  () => import('./kind.ts'),
)

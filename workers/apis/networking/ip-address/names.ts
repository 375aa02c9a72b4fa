import { lazyKind } from '../../lazy-kind.ts'

/** An allocated cluster IP and its owner. */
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

import { lazyKind } from '../../lazy-kind.ts'

/** Maintains a number of pods from one template. It is the predecessor of ReplicaSet. */
export const replicationControllerKind = lazyKind(
  {
    group: '',
    kind: 'ReplicationController',
    plural: 'replicationcontrollers',
    shortNames: ['rc'],
    categories: ['all'],
    namespaced: true,
    subresources: ['scale', 'status'],
    storagePrefix: '/registry/controllers',
  },
  () => import('./kind.ts'),
)

// The tour's stops, in the order in which a new pod passes the components, and what each one spotlights.
import { componentsNamed, objectsOf } from '../../explain/cluster-queries.ts'
import { componentInPod } from '../../explain/subject.ts'
import type { ReadonlyMirror } from '../../state/cluster/cluster-store.ts'

export const stops = [
  'controlPlane',
  'workers',
  'kubectl',
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'containerd',
  'kube-proxy',
  'coredns',
  'finish',
] as const

export function spotlightOf(stop: (typeof stops)[number], cluster: ReadonlyMirror): readonly string[] {
  switch (stop) {
    case 'controlPlane':
    case 'workers':
      return [...cluster.machines.values()]
        .filter(({ role }) => role === (stop === 'workers' ? 'worker' : 'control-plane'))
        .map(({ name }) => `machine:${name}`)
    case 'kubectl':
      return ['component:laptop/kubectl']
    case 'coredns':
      return [...objectsOf(cluster, 'pods'), ...objectsOf(cluster, 'services')]
        .filter((object) => componentInPod(object) === stop || object.name === 'kube-dns')
        .map(({ uid }) => `object:${uid}`)
    case 'finish':
      return []
    default:
      return componentsNamed(cluster, stop).map(({ id }) => `component:${id}`)
  }
}

// The views that show an object, a machine or a component. The first is the one that a double-click opens.
import type { Target } from '#workers/contract/target.ts'
import type { ViewType } from '#workers/contract/view-models/view-result.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import { currentCluster } from '../cluster/cluster-store.ts'
import { routesOf } from '../cluster/gateways.ts'
import { openView } from './shown-view.ts'

/** The kinds whose objects open each view. A ReplicaSet or Job that has an owner is shown in its owner's view. */
const kindsByView: Readonly<Record<ViewType, readonly string[]>> = {
  diagram: [],
  app: [],
  sequence: [],
  path: [],
  workload: ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'ReplicaSet', 'ReplicationController'],
  service: ['Service'],
  storage: ['PersistentVolumeClaim'],
  pod: ['Pod'],
  node: ['Node'],
  apiserver: [],
  etcd: [],
  scheduler: [],
  apply: [],
  image: [],
  ships: [],
  charts: [],
}

/** By program. These views have no subject, so the View menu always lists them. */
export const controlPlaneViews: Readonly<Record<string, string>> = { 'kube-apiserver': 'apiserver', etcd: 'etcd' }
const chartedKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod', 'Node']
const nodeComponents = ['kubelet', 'containerd', 'kube-proxy']

export function viewsOf(target: Target): readonly string[] {
  const { objects, components } = currentCluster()
  if (target.type === 'component' && components.get(target.id)?.name === 'kube-scheduler') return latestSchedulerView()
  const object = target.type === 'object' ? objects.get(target.uid) : undefined
  const scheduler = object?.pod ? [viewName('scheduler', object)] : []
  const charts = object && chartedKinds.includes(object.kind) ? [viewName('charts', object)] : []
  const apply = object?.isApplied ? [applyViewName(object)] : []
  return [
    ...new Set([
      ...(object?.pod?.node === '' ? scheduler : []),
      ...mainViews(target),
      ...scheduler,
      ...apply,
      ...charts,
    ]),
  ]
}

function mainViews(target: Target): readonly string[] {
  const { objects, machines, components } = currentCluster()
  const machine = target.type === 'machine' ? machines.get(target.name) : undefined
  if (machine && (machine.image || machine.role === 'worker' || machine.role === 'control-plane'))
    return [`node:${machine.name}`]
  const component = target.type === 'component' ? components.get(target.id) : undefined
  if (component && nodeComponents.includes(component.name)) return [`node:${component.machine}`]
  const controlPlaneView = component && controlPlaneViews[component.name]
  if (controlPlaneView) return [controlPlaneView]
  const object = target.type === 'object' ? objects.get(target.uid) : undefined
  if (!object) return []
  const root = objects.get(object.root) ?? object
  const own = Object.entries(kindsByView).flatMap(([type, kinds]) =>
    kinds.includes(object.kind) ? viewName(type, object) : [],
  )
  const owners = root !== object && kindsByView.workload.includes(root.kind) ? [viewName('workload', root)] : []
  return [...(object.kind === 'Pod' ? [...own, ...owners] : [...owners, ...own]), ...relatedViews(object)]
}

/** The view of the first Service that an object routes to or is behind, or of a volume's claim. */
function relatedViews(object: ObjectView): readonly string[] {
  const cluster = currentCluster()
  const { uid, kind } = object
  const [wanted, type] = kind === 'PersistentVolume' ? ['PersistentVolumeClaim', 'storage'] : ['Service', 'service']
  const target = [object, ...routesOf(cluster, uid)]
    .flatMap(({ links = [], missing = [] }) => [...links.map((link) => cluster.objects.get(link)), ...missing])
    .find((one) => one?.kind === wanted)
  if (target) return [viewName(type, target)]
  const service = (kind === 'Pod' || kind === 'EndpointSlice' ? (cluster.byPlural.get('services') ?? []) : [])
    .map((one) => cluster.objects.get(one))
    .find(
      (one) =>
        one?.uid === object.owner || one?.service?.endpoints.includes(uid) || one?.service?.unready.includes(uid),
    )
  return service ? [viewName('service', service)] : []
}

/** False if nothing shows `target`. */
export function openViewOf(target: Target): boolean {
  const [name] = viewsOf(target)
  if (name) openView(name)
  return name !== undefined
}

export function viewName(type: string, { namespace, name }: Pick<ObjectView, 'namespace' | 'name'>): string {
  return `${type}:${namespace === '' || namespace === 'default' ? '' : `${namespace}/`}${name}`
}

export function applyViewName({ kind, namespace, name }: Pick<ObjectView, 'kind' | 'namespace' | 'name'>): string {
  return viewName('apply', { namespace, name }).replace(':', `:${kind.toLowerCase()}/`)
}

/** The scheduler view of the newest pod. Static pods, which their node owns, never pass through the scheduler. */
export function latestSchedulerView(): readonly string[] {
  const { byPlural, objects } = currentCluster()
  const pod = (byPlural.get('pods') ?? [])
    .map((uid) => objects.get(uid))
    .findLast((one) => one && objects.get(one.owner)?.kind !== 'Node')
  return pod ? [viewName('scheduler', pod)] : []
}

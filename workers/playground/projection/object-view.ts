// Converts an API object to its view for the page: its names, its table row, and how to draw a pod, node or Service.

import { at, listAt } from '../../apimachinery/json-value.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { controllerOf } from '../../apimachinery/object.ts'
import { integerValue, milliValue } from '../../apimachinery/quantity.ts'
import type { DaemonSet, StatefulSet } from '../../apis/apps/types.ts'
import type { Node, Pod, Service, ServicePort } from '../../apis/core/types.ts'
import { takenByPod } from '../../cluster/explain/pod-requests.ts'
import type { NodeView, ObjectView, PodLook, PodView, ServiceView } from '../../contract/views.ts'
import { epochMs } from '../../simulation/process-host.ts'
import type { describeRunaway } from '../describe-runaway.ts'
import type { KnownObject } from '../known-object.ts'
import { kindOf } from '../references/references-of.ts'
import { templatePaths } from '../references/table.ts'
import { containerSummaries } from './container-summaries.ts'
import type { applyDeletionToEdits } from './deletion-edits.ts'
import type { factOf } from './fact-of.ts'
import type { viewGatewayObject } from './gateway-view.ts'
import type { addConfigUsers, earlierDataOf, viewOldConfig } from './old-config.ts'
import type { viewFailure } from './replica-failure.ts'
import type { viewSelector } from './selector-view.ts'
import type { ServiceEndpoints } from './service-endpoints.ts'
import type { ShownKind, ShownKinds } from './shown-kinds.ts'
import type { viewEdit } from './user-edit.ts'

/** Bounds the walk up the owner chain, since ownerReferences can form a cycle. */
const maxOwners = 8

export let wording:
  | {
      readonly describeRunaway: typeof describeRunaway
      readonly viewGatewayObject: typeof viewGatewayObject
      readonly factOf: typeof factOf
      readonly viewSelector: typeof viewSelector
      readonly addConfigUsers: typeof addConfigUsers
      readonly earlierDataOf: typeof earlierDataOf
      readonly viewOldConfig: typeof viewOldConfig
      readonly viewEdit: typeof viewEdit
      readonly viewFailure: typeof viewFailure
      readonly applyDeletionToEdits: typeof applyDeletionToEdits
    }
  | undefined

/** See install-wording.ts. */
export function setWording(loaded: typeof wording): void {
  wording = loaded
}

/** Depends only on the stored object and not on the current time, so the page computes ages itself. */
export function viewObject(known: KnownObject, kinds: ShownKinds, endpoints: ServiceEndpoints): ObjectView {
  const { object } = known
  const { metadata } = object
  const kind = kinds.of(known.group, object.kind ?? '')
  const row = cellsOf(kind, object, epochMs + known.atMs)
  const uid = metadata.uid ?? ''
  return {
    uid,
    apiVersion: object.apiVersion ?? '',
    kind: object.kind ?? '',
    plural: kind?.plural ?? '',
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    resourceVersion: known.resourceVersion,
    owner: controllerOf(object)?.uid ?? '',
    root: known.root,
    labels: metadata.labels ?? {},
    createdAtMs: virtualMs(metadata.creationTimestamp) ?? 0,
    ...deletion(object),
    ...(isApplied(object) && { isApplied: true }),
    record: known.record,
    firstRecord: known.firstRecord,
    ...revision(object),
    ...viewReplicas(object),
    ...workload(object),
    ...servedHosts(object),
    ...(known.autoscaling && { autoscaling: known.autoscaling }),
    ...wording?.viewEdit(known),
    ...wording?.viewSelector(object),
    ...wording?.viewFailure(object),
    // A workload shows the image of its pods.
    ...(!(object.kind === 'Pod' && templatePaths.has(controllerOf(object)?.kind ?? '')) && {
      fact: wording?.factOf(object, printedCells(kind, row)) ?? '',
    }),
    cells: [...row.values()],
    ...(object.kind === 'Pod' ? { pod: viewPod(object as Pod, row) } : {}),
    ...(object.kind === 'Node' ? { node: viewNode(object as Node) } : {}),
    ...(object.kind === 'Service' ? { service: viewService(object as Service, endpoints.of(object)) } : {}),
    ...(known.group === 'gateway.networking.k8s.io' ? wording?.viewGatewayObject(object) : {}),
  }
}

function isApplied({ metadata: { annotations, managedFields = [] } }: KubeObject): boolean {
  return (
    annotations?.['kubectl.kubernetes.io/last-applied-configuration'] !== undefined ||
    managedFields.some(({ manager, operation }) => manager === 'kubectl' && operation === 'Apply')
  )
}

type Cell = string | number | boolean | null

/** Empty until the kind's columns have been loaded; see {@link Projector.resend}. */
function cellsOf(kind: ShownKind | undefined, object: KubeObject, unixMs: number): Map<string, Cell> {
  return new Map((kind?.columns ?? []).map((column) => [column.name, column.cell(object, unixMs)]))
}

/** deletionTimestamp is when the grace period ends, not when it began. */
function deletion({ metadata }: KubeObject): { goneAtMs?: number } {
  const goneAtMs = virtualMs(metadata.deletionTimestamp)
  return goneAtMs === undefined ? {} : { goneAtMs }
}

/** Deployments and ReplicaSets use a revision number, StatefulSets a hash, and DaemonSets the template generation. */
function revision({ kind, metadata, ...object }: KubeObject): { revision?: string } {
  const { annotations, labels } = metadata
  const found = {
    Deployment: annotations?.['deployment.kubernetes.io/revision'],
    ReplicaSet: annotations?.['deployment.kubernetes.io/revision'],
    StatefulSet: (object as StatefulSet).status?.updateRevision,
    DaemonSet: annotations?.['deprecated.daemonset.template.generation'],
    Pod: labels?.['pod-template-generation'] ?? labels?.['controller-revision-hash'],
  }[kind ?? '']
  return found === undefined ? {} : { revision: found }
}

const replicatedKinds = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'])

/** The DESIRED, CURRENT and READY columns of `kubectl get`. */
export function viewReplicas(object: KubeObject): Pick<ObjectView, 'replicas'> {
  if (object.kind === 'DaemonSet') {
    const {
      desiredNumberScheduled = 0,
      currentNumberScheduled = 0,
      numberReady = 0,
    } = (object as DaemonSet).status ?? {}
    return { replicas: { desired: desiredNumberScheduled, current: currentNumberScheduled, ready: numberReady } }
  }
  if (!replicatedKinds.has(object.kind ?? '')) return {}
  const { spec, status } = object as Partial<StatefulSet>
  return {
    replicas: { desired: spec?.replicas ?? 1, current: status?.replicas ?? 0, ready: status?.readyReplicas ?? 0 },
  }
}

/** The printer columns of a custom resource, without its name and its ages. */
function printedCells(kind: ShownKind | undefined, row: ReadonlyMap<string, Cell>): Record<string, unknown> {
  const columns = kind?.plural.includes('.') ? (kind.columns ?? []).slice(1) : []
  const shown = columns.filter(({ name, type, priority }) => type !== 'date' && !priority && row.get(name) !== null)
  return Object.fromEntries(shown.map(({ name }) => [name, row.get(name)]))
}

function workload(object: KubeObject): Pick<ObjectView, 'workload'> {
  const path = object.kind === 'Pod' ? undefined : templatePaths.get(kindOf(object))
  if (path?.[0] !== 'spec') return {}
  const containers = listAt(object, ...path, 'spec', 'containers') as Pod['spec']['containers']
  return {
    workload: {
      containers: containers.map(({ name, image = '', ports, readinessProbe, startupProbe }) => ({
        name,
        image,
        port: ports?.[0]?.containerPort,
        ...((readinessProbe ?? startupProbe) && { isProbed: true }),
      })),
      isSuspended: at(object, 'spec', 'suspend') === true,
    },
  }
}

function virtualMs(timestamp: string | undefined): number | undefined {
  return timestamp === undefined ? undefined : Date.parse(timestamp) - epochMs
}

/** The UID of the root owner, or the object's own. */
export function rootOf(object: KubeObject, objects: ReadonlyMap<string, KnownObject>): string {
  let uid = object.metadata.uid ?? ''
  let owner = controllerOf(object)?.uid
  for (let i = 0; owner !== undefined && i < maxOwners; i++) {
    uid = owner
    const next = objects.get(owner)
    owner = next && controllerOf(next.object)?.uid
  }
  return uid
}

function viewPod(pod: Pod, row: ReadonlyMap<string, Cell>): PodView {
  const [ready, containers] = String(row.get('Ready') ?? '0/0')
    .split('/')
    .map(Number)
  const { requests } = takenByPod(pod)
  // Unlike kubectl, which prints Completed for an evicted pod whose program has exited cleanly.
  const status = pod.status?.reason === 'Evicted' ? 'Evicted' : String(row.get('Status') ?? '')
  const restartTimes = (pod.status?.containerStatuses ?? []).flatMap(({ restartCount, state }) =>
    restartCount > 1 && state?.running?.startedAt ? Date.parse(state.running.startedAt) - epochMs : [],
  )
  const claims = (pod.spec.volumes ?? []).flatMap(
    ({ name, persistentVolumeClaim, ephemeral }) =>
      persistentVolumeClaim?.claimName ?? (ephemeral ? `${pod.metadata.name}-${name}` : []),
  )
  return {
    node: pod.spec.nodeName ?? '',
    ip: pod.status?.podIP ?? '',
    phase: pod.status?.phase ?? 'Pending',
    status,
    look: lookOf(pod, status, ready ?? 0, containers ?? 0),
    ready: ready ?? 0,
    containers: containers ?? 0,
    containerStates: containerSummaries(pod),
    restarts: Number.parseInt(String(row.get('Restarts') ?? 0), 10) || 0,
    ...(restartTimes.length > 0 && { restartedAgainAtMs: Math.max(...restartTimes) }),
    ...(claims.length > 0 && { claims }),
    cpuMillis: requests.milliCpu,
    memoryBytes: requests.memory,
    reason: reasonOf(pod),
  }
}

function lookOf(pod: Pod, status: string, ready: number, containers: number): PodLook {
  if (pod.metadata.deletionTimestamp) return 'terminating'
  if (pod.status?.phase === 'Succeeded') return 'completed'
  if (pod.status?.phase === 'Failed') return 'failed'
  if (pod.status?.phase === 'Unknown') return 'unknown'
  if (/BackOff|^Err|Error|OOMKilled|CreateContainerConfigError|InvalidImageName/.test(status)) return 'backoff'
  if (!pod.spec.nodeName) return 'pending'
  if (pod.status?.phase !== 'Running') return 'creating'
  // On a lost node, the containers' last report still says ready while the pod's condition does not.
  const isUnready = pod.status.conditions?.some((one) => one.type === 'Ready' && one.status !== 'True')
  return ready === containers && !isUnready ? 'ready' : 'running'
}

/** The API's reason why a pod is not running. */
function reasonOf({ status }: Pod): string {
  const states = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const waiting = states.map(({ state }) => state?.waiting?.message ?? '').find((message) => message !== '')
  const unmet = status?.conditions?.find((one) => one.status === 'False' && one.type === 'PodScheduled')?.message
  return waiting ?? unmet ?? status?.message ?? ''
}

function viewNode({ spec, status }: Node): NodeView {
  const allocatable = status?.allocatable ?? {}
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status
  return {
    ready: ready === 'True' || ready === 'False' ? ready : 'Unknown',
    unschedulable: spec?.unschedulable ?? false,
    taints: (spec?.taints ?? []).map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
    allocatableCpuMillis: milliValue(allocatable['cpu'] ?? '0'),
    allocatableMemoryBytes: integerValue(allocatable['memory'] ?? '0'),
    allocatablePods: integerValue(allocatable['pods'] ?? '0'),
  }
}

function viewService({ spec, status }: Service, behind: ReturnType<ServiceEndpoints['of']>): ServiceView {
  return {
    type: spec.type ?? 'ClusterIP',
    clusterIP: spec.clusterIP ?? '',
    ports: (spec.ports ?? []).map(({ port, nodePort, protocol }) =>
      nodePort ? `${port}:${nodePort}/${protocol ?? 'TCP'}` : `${port}/${protocol ?? 'TCP'}`,
    ),
    firstPort: spec.ports?.[0]?.port ?? 0,
    nodePort: spec.ports?.[0]?.nodePort ?? 0,
    externalIP: status?.loadBalancer?.ingress?.[0]?.ip ?? '',
    targets: (spec.ports ?? []).map((port) => targetOf(port, behind.ports)),
    endpoints: behind.pods,
    unready: behind.unready,
    addresses: behind.addresses.length,
  }
}

/** A named target port is followed by its number, if there are pods and they all agree on it. */
function targetOf({ name = '', port, nodePort, targetPort = port }: ServicePort, resolved: readonly string[]): string {
  const numbers = resolved.flatMap((each) => (each.startsWith(`${name} `) ? [each.slice(name.length + 1)] : []))
  const number = typeof targetPort === 'string' && numbers.length === 1 ? ` (${numbers[0]})` : ''
  return `${nodePort ? `${nodePort} → ` : ''}${port} → ${targetPort}${number}`
}

function servedHosts(object: KubeObject): Pick<ObjectView, 'hosts'> {
  if (object.kind !== 'Ingress' && !object.kind?.endsWith('Route')) return {}
  const names = [
    ...listAt(object, 'spec', 'hostnames'),
    ...listAt(object, 'spec', 'rules').map((rule) => at(rule, 'host')),
  ]
  const hosts = names.filter((name) => typeof name === 'string')
  return hosts.length > 0 ? { hosts } : {}
}

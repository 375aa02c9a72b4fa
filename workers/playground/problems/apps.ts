// Groups pods under what a user wrote: the topmost workload, or the pod itself.
import { listAt, stringAt } from '../../apimachinery/json-value.ts'
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Container, Pod, PodSpec } from '../../apis/core/types.ts'
import type { ViewContext } from '../views/view-context.ts'
import { desiredOf, templateOf, type Workload, workloadKinds } from '../views/workload/workload.ts'

export type App = {
  readonly object: KubeObject
  readonly name: string
  readonly namespace: string
  readonly spec: PodSpec
  /** The path of `spec` in `object`. */
  readonly specField: string
  readonly labels: Readonly<Record<string, string>>
  /** 0 for a CronJob. */
  readonly desired: number
  /** False if it is scaled to zero, suspended or finished. */
  readonly isWanted: boolean
  /** Oldest first, without those that are being deleted. */
  readonly pods: Pod[]
  /** Its ReplicaSets or Jobs, oldest first. */
  readonly children: Workload[]
}

/** By the UID of each workload and pod. */
export function appsByUid(context: ViewContext): ReadonlyMap<string, App> {
  const apps = new Map<string, App>()
  // Owners come before what they own in this list.
  for (const kind of workloadKinds)
    for (const workload of context.list<Workload>(kind)) {
      const owner = apps.get(controllerOf(workload)?.uid ?? '')
      owner?.children.push(workload)
      const app = owner ?? workloadApp(workload)
      if (app) apps.set(workload.metadata.uid ?? '', app)
    }
  for (const pod of context.list<Pod>('Pod')) {
    const app = apps.get(controllerOf(pod)?.uid ?? '') ?? podApp(pod)
    if (!pod.metadata.deletionTimestamp) app.pods.push(pod)
    apps.set(pod.metadata.uid ?? '', app)
  }
  return apps
}

function workloadApp(workload: Workload): App | undefined {
  const { kind, metadata, spec, status } = workload
  const template = templateOf(workload)
  if (!template?.spec) return undefined
  const desired = desiredOf(workload)
  const isFinished = status?.conditions?.some(
    (condition) => (condition.type === 'Complete' || condition.type === 'Failed') && condition.status === 'True',
  )
  return {
    object: workload,
    name: metadata.name,
    namespace: metadata.namespace ?? '',
    spec: withoutOverriddenVolumes(workload, template.spec),
    specField: kind === 'CronJob' ? 'spec.jobTemplate.spec.template.spec' : 'spec.template.spec',
    labels: template.metadata?.labels ?? {},
    desired,
    isWanted: !metadata.deletionTimestamp && !spec.suspend && !isFinished && (desired > 0 || kind === 'CronJob'),
    pods: [],
    children: [],
  }
}

/** A volumeClaimTemplate replaces the volume of its name. That volume keeps its index, so that field paths stay valid. */
function withoutOverriddenVolumes(workload: Workload, spec: PodSpec): PodSpec {
  const names = listAt(workload, 'spec', 'volumeClaimTemplates').map((one) => stringAt(one, 'metadata', 'name'))
  if (names.length === 0 || !spec.volumes) return spec
  return { ...spec, volumes: spec.volumes.map((one) => (names.includes(one.name) ? { name: one.name } : one)) }
}

function podApp(pod: Pod): App {
  const { name, namespace = '', labels = {}, deletionTimestamp } = pod.metadata
  const isWanted = !deletionTimestamp && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed'
  const spec = pod.spec
  return { object: pod, name, namespace, spec, specField: 'spec', labels, desired: 1, isWanted, pods: [], children: [] }
}

export type PlacedContainer = { readonly container: Container; readonly field: string; readonly isInit: boolean }

/** Init containers first. `field` is relative to the pod's spec. */
export function containersOf({ initContainers = [], containers }: PodSpec): PlacedContainer[] {
  return [
    ...initContainers.map((container, index) => ({ container, field: `initContainers[${index}]`, isInit: true })),
    ...containers.map((container, index) => ({ container, field: `containers[${index}]`, isInit: false })),
  ]
}

/** Whether a Deployment's rollout keeps all of its old pods until an extra one is ready. */
export function awaitsSurge({ object, desired, pods, children }: App): boolean {
  const placed = pods.filter(({ spec }) => spec.nodeName)
  const active = children.filter(({ spec }) => spec.replicas !== 0)
  return object.kind === 'Deployment' && active.length > 1 && placed.length >= desired
}

/** A StatefulSet does not replace a pod that never became ready, even after its template is corrected. */
export function isOutdated(owner: App['object'], pod: Pod): boolean {
  const { status } = owner as { readonly status?: { readonly updateRevision?: string } }
  return owner.kind === 'StatefulSet' && status?.updateRevision !== pod.metadata.labels?.['controller-revision-hash']
}

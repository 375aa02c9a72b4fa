// Plans the inputs that build a cluster like the present one. One apply would lose the failures that depend on order:
// a stuck rollout needs its old pods, and a pod on a cordoned node must be there before the cordon.
import { quotePath, shellQuote } from '#common/lesson/shell-quote.ts'
import { createMergePatch } from '../../apimachinery/create-merge-patch.ts'
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { at, type JsonObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Input } from '../recorder.ts'
import { referencesOf } from '../references/references-of.ts'
import type { Bundle } from './bundle.ts'
import { hasStableName, isFailedJob } from './carried-objects.ts'
import { installChart, patch, remove, storeRelease, withDocuments, write } from './commands.ts'
import { manifestOf, without } from './manifest-of.ts'
import { machineFaults, planNodes } from './plan-nodes.ts'
import { byId, idOf, type Present } from './present.ts'
import { reachableService } from './reachable-service.ts'
import { hasStarted, isPlaced, revisionNumber, revisionOf, type Workload, workloadsIn } from './workloads.ts'

export type Stage = {
  readonly inputs: readonly Input[]
  /** The next stage waits for this, up to a limit. */
  readonly isReached?: (objects: readonly KubeObject[]) => boolean
  /** It waits for a Job to use up its retries. */
  readonly isSlow?: boolean
}

/** These admit or change the pods that are created after them. */
const admissionKind =
  /^(ResourceQuota|LimitRange|(Validating|Mutating)(WebhookConfiguration|AdmissionPolicy(Binding)?))$/
const podSecurityLabel = 'pod-security.kubernetes.io/enforce'
const scalableKind = /^(Deployment|ReplicaSet|ReplicationController)$/

/** What the cluster needs before it can be compared with the present. */
export function planAddOns(
  { addOnUrls, objects: stored }: Present,
  { images, clusterDescription, releases }: Bundle,
): Stage[] {
  const installs = [
    ...addOnUrls.map((url) => `kubectl apply --server-side -f ${url}`),
    ...releases.flatMap(installChart),
  ]
  const descriptions = clusterDescription ? [withDocuments('kubectl apply', [clusterDescription])] : []
  const isUp = (objects: readonly KubeObject[]): boolean =>
    [...workloadsIn(objects).values()].every(
      ({ object, pods }) =>
        object.kind === 'Job' ||
        ((pods.length > 0 || at(object, 'spec', 'replicas') === 0) && pods.every((pod) => hasStarted(pod))),
    )
  return [
    { inputs: [...images.map((image): Input => ({ type: 'image', ...image })), ...script(descriptions)] },
    { inputs: script(installs), isReached: (objects) => isUp(objects) && haveWebhooksStarted(objects, stored) },
  ]
}

/** Whether each webhook that answers in the sender's cluster has its certificate and a ready endpoint here too. */
function haveWebhooksStarted(objects: readonly KubeObject[], sender: readonly KubeObject[]): boolean {
  const expected = webhooksIn(sender)
  return [...webhooksIn(objects)].every(([name, answers]) => answers || !expected.get(name))
}

function webhooksIn(objects: readonly KubeObject[]): ReadonlyMap<string, boolean> {
  const isServed = (service: unknown): boolean =>
    objects.some(
      (one) =>
        one.kind === 'EndpointSlice' &&
        one.metadata.namespace === at(service, 'namespace') &&
        one.metadata.labels?.['kubernetes.io/service-name'] === at(service, 'name') &&
        listAt(one, 'endpoints').some((endpoint) => at(endpoint, 'conditions', 'ready') === true),
    )
  return new Map(
    objects.flatMap((one) =>
      listAt(one, 'webhooks').map((webhook) => [
        `${idOf(one)} ${stringAt(webhook, 'name')}`,
        stringAt(webhook, 'clientConfig', 'caBundle') !== '' && isServed(at(webhook, 'clientConfig', 'service')),
      ]),
    ),
  )
}

/** `baseline` is the new cluster with its add-ons. */
export function planStages(present: Present, bundle: Bundle, baseline: Present): Stage[] {
  const [stored, fresh] = [byId(present.objects), byId(baseline.objects)]
  const workloads = workloadsIn(present.objects)
  const all = Object.values(bundle.manifests)
  const added = all.filter((one) => !fresh.has(idOf(one)))
  const ofKind = (kinds: RegExp): KubeObject[] => added.filter(({ kind = '' }) => kinds.test(kind))
  const isRunnable = (one: KubeObject): boolean =>
    workloads.has(idOf(one)) || /^(CronJob|.*PodAutoscaler)$/.test(one.kind ?? '')
  const [namespaces, definitions, admission] = [
    ofKind(/^Namespace$/),
    ofKind(/^CustomResourceDefinition$/),
    ofKind(admissionKind),
  ]
  const staged = new Set([...namespaces, ...definitions, ...admission])
  const settings = added.filter((one) => !staged.has(one) && !isRunnable(one))
  const enforcing = all.filter(({ kind, metadata }) => kind === 'Namespace' && metadata.labels?.[podSecurityLabel])
  const nodes = planNodes(present, baseline)
  const lostConfig = deletedConfig(present, bundle)
  const placeholders = lostConfig.filter((one) => !stored.has(idOf(one)))
  const lostKeys = lostConfig.filter((one) => stored.has(idOf(one)))
  // An init container may have waited for a workload that has been scaled to zero since.
  const hasWaited = [...workloads].some(
    ([id, { pods }]) => bundle.manifests[id] && pods.some((pod) => pod.spec.initContainers?.length && hasStarted(pod)),
  )

  // A Service or a NetworkPolicy may also have blocked it since. If a pod has not started, that may be why, and they come first.
  const carried = [...workloads].flatMap(([id, workload]) => (bundle.manifests[id] ? workload : []))
  const wasReachable = hasWaited && carried.every(({ pods }) => pods.filter(isPlaced).every(hasStarted))
  const unblocked = (one: KubeObject): KubeObject[] => {
    if (!wasReachable) return [one]
    if (one.kind === 'NetworkPolicy') return []
    // A Service that works may well have a target port that no container declares.
    const isBroken = present.problems.some(
      ({ object: { kind, name, namespace } }) =>
        kind === 'Service' && name === one.metadata.name && namespace === one.metadata.namespace,
    )
    return [one.kind === 'Service' && isBroken ? reachableService(one, carried) : one]
  }
  const blocking = settings.filter((one) => !deepEqual(unblocked(one), [one]))

  const rollouts = added.flatMap((manifest) => {
    const workload = workloads.get(idOf(manifest))
    return workload ? rolloutOf(manifest, workload, stored, bundle, hasWaited) : []
  })
  const placed = rollouts.filter(({ pods, hasFailed, hasStopped }) => pods.length > 0 || hasFailed || hasStopped)
  const admissionSince = admission
    .map((one) => stored.get(idOf(one))?.metadata.creationTimestamp ?? '')
    .sort()
    .at(-1)
  const isAdmitted = ({ pods }: Rollout): boolean =>
    admissionSince !== undefined && pods.every(({ metadata }) => (metadata.creationTimestamp ?? '') >= admissionSince)
  const start = (own: readonly Rollout[]): Stage => ({
    inputs: script(
      write(
        'apply',
        own.flatMap(({ versions }) => versions.slice(0, 1)),
      ),
    ),
    isReached: (objects) => haveStarted(own, objects),
    isSlow: own.some(({ hasFailed }) => hasFailed),
  })
  const updates = Array.from({ length: Math.max(0, ...placed.map(({ versions }) => versions.length - 1)) }, (_, at) =>
    write(
      'replace --save-config',
      placed.flatMap(({ versions }) => versions[at + 1] ?? []),
    ).concat('sleep 3'),
  )
  const unplaced = added.filter((one) => isRunnable(one) && !placed.some(({ id }) => id === idOf(one)))
  // A StatefulSet's pod keeps its name, so the pod that replaces it meets the cordon or the taint.
  const waitingPods = placed.flatMap(({ id }) => {
    const { object, pods = [] } = workloads.get(id) ?? {}
    return object?.kind === 'StatefulSet' ? pods.filter((pod) => !isPlaced(pod)) : []
  })
  const deleted = [
    ...baseline.objects.filter((one) => hasStableName(one) && !controllerOf(one) && !stored.has(idOf(one))),
    ...all.filter((one) => stored.get(idOf(one))?.metadata.deletionTimestamp),
  ]
  const changes = all.flatMap((manifest) => changeOf(manifest, stored, fresh))
  const isSystemChange = ({ manifest }: Change): boolean => isRunnable(manifest) || enforcing.includes(manifest)
  const boundClaims = all.filter((one) => stringAt(stored.get(idOf(one)), 'status', 'phase') === 'Bound').map(idOf)

  return [
    { inputs: bundle.files.map(save) },
    {
      inputs: script([
        ...nodes.early,
        ...write('apply', [...namespaces.map(withoutEnforcement), ...definitions]),
        ...(definitions.length > 0 ? ['sleep 2'] : []),
        ...changes.filter((one) => !isSystemChange(one)).map(({ command }) => command),
        ...write('apply', [...settings.flatMap(unblocked), ...placeholders]),
        ...lostKeys.map((one) => patch(one, { stringData: at(one, 'stringData'), data: at(one, 'data') })),
        ...bundle.releases.flatMap(storeRelease),
      ]),
    },
    start(placed.filter((one) => !isAdmitted(one))),
    {
      inputs: script(admission.length > 0 ? [...write('apply', admission), 'sleep 2'] : []),
      isReached: (objects) => haveWebhooksStarted(objects, present.objects) || placed.some(isAdmitted),
    },
    start(placed.filter(isAdmitted)),
    {
      inputs: [],
      isReached: (objects) => {
        const now = byId(objects)
        return boundClaims.every((id) => stringAt(now.get(id), 'status', 'phase') === 'Bound')
      },
    },
    {
      inputs: script([
        ...nodes.late,
        ...write('apply', blocking),
        ...write(
          'apply',
          enforcing.filter((one) => namespaces.includes(one)),
        ),
        ...changes.filter(isSystemChange).map(({ command }) => command),
        ...placeholders.map(remove),
        ...lostKeys.map(removeKeys),
        ...updates.flat(),
        ...write('apply', unplaced),
        ...[...waitingPods, ...deleted].map(remove),
        ...bundle.files.filter(({ isExecutable }) => isExecutable).map(({ name }) => `chmod +x ${quotePath(name)}`),
        ...(present.namespace === 'default'
          ? []
          : [`kubectl config set-context --current --namespace=${shellQuote(present.namespace)}`]),
      ]),
    },
    { inputs: [...machineFaults(present, baseline), ...bundle.faults].map(inject) },
  ]
}

/** Stands for each ConfigMap and Secret that was deleted, or lost keys, after a pod had started with it. It has the missing keys. */
export function deletedConfig({ objects }: Present, { manifests }: Bundle): KubeObject[] {
  const stored = byId(objects)
  const found = new Map<string, KubeObject>()
  const started = [...workloadsIn(objects)].flatMap(([id, { pods }]) => (manifests[id] ? pods.filter(hasStarted) : []))
  for (const { kind, namespace, name, keys, isOptional } of started.flatMap((pod) => referencesOf(pod))) {
    const object = { apiVersion: 'v1', kind, metadata: { name, namespace } }
    if (isOptional || !/^(ConfigMap|Secret)$/.test(kind)) continue
    const existing = stored.get(idOf(object))
    const missing = keys.filter(
      ({ key }) => (at(existing, 'data', key) ?? at(existing, 'binaryData', key)) === undefined,
    )
    if (existing && missing.length === 0) continue
    const field = kind === 'Secret' ? 'stringData' : 'data'
    const data = {
      ...(at(found.get(idOf(object)), field) as JsonObject),
      ...Object.fromEntries(missing.map(({ key }) => [key, 'stand-in'])),
    }
    found.set(idOf(object), { ...object, [field]: data })
  }
  return [...found.values()]
}

function removeKeys(object: KubeObject): string {
  const keys = Object.keys(at(object, 'stringData') ?? at(object, 'data') ?? {})
  return patch(object, { data: Object.fromEntries(keys.map((key) => [key, null])) })
}

/** `pods` have a node. The first version gives them, and the last is the present one. */
type Rollout = {
  readonly id: string
  readonly pods: readonly Pod[]
  readonly versions: readonly KubeObject[]
  readonly hasFailed: boolean
  /** It is scaled to zero, and runs one pod while the others start. */
  readonly hasStopped: boolean
}

function rolloutOf(
  manifest: KubeObject,
  workload: Workload,
  stored: ReadonlyMap<string, KubeObject>,
  { templates }: Bundle,
  mayBeAwaited: boolean,
): Rollout {
  const pods = workload.pods.filter(isPlaced)
  const spec = manifest.spec as JsonObject
  const earlier = [
    ...new Set(pods.flatMap((pod) => (pod.metadata.deletionTimestamp ? [] : (revisionOf(pod, stored) ?? [])))),
  ]
    .sort((a, b) => revisionNumber(a) - revisionNumber(b))
    .map((revision) => templates[idOf(revision)])
    .filter((template) => !deepEqual(template, spec['template']))
  const specs = [...earlier.map((template): JsonObject => ({ ...spec, template, paused: undefined })), spec]
  const first = { ...specs[0] }
  if (first['paused']) first['paused'] = undefined
  // The pods that have no node are created once the nodes are as they are now.
  if (scalableKind.test(manifest.kind ?? '')) first['replicas'] = Math.min(Number(spec['replicas']), pods.length)
  const hasStopped = mayBeAwaited && spec['replicas'] === 0 && (workload.object.metadata.generation ?? 0) > 1
  if (hasStopped) first['replicas'] = 1
  const versions =
    specs.length === 1 && deepEqual(first, spec) ? [spec] : [first, ...specs.slice(earlier.length > 0 ? 1 : 0)]
  return {
    id: idOf(manifest),
    pods,
    hasFailed: isFailedJob(workload.object),
    hasStopped,
    versions: versions.map((one) => ({ ...manifest, spec: one })),
  }
}

function haveStarted(rollouts: readonly Rollout[], objects: readonly KubeObject[]): boolean {
  const now = workloadsIn(objects)
  return rollouts.every(({ id, pods, hasFailed, versions: [first] }) => {
    const { object, pods: own = [] } = now.get(id) ?? {}
    // Its retries must not meet a quota or a cordon that came later.
    if (first?.kind === 'Job') return !hasFailed || (object !== undefined && isFailedJob(object))
    const most = Number(at(first, 'spec', 'replicas') ?? pods.length)
    const hasEnough = (test: (pod: Pod) => boolean): boolean =>
      own.filter(test).length >= Math.min(most, pods.filter(test).length)
    return hasEnough(isPlaced) && hasEnough(hasStarted)
  })
}

type Change = { readonly manifest: KubeObject; readonly command: string }

/** How the user has changed an object that comes with the cluster or with an add-on. */
function changeOf(
  manifest: KubeObject,
  stored: ReadonlyMap<string, KubeObject>,
  fresh: ReadonlyMap<string, KubeObject>,
): Change[] {
  const [now, before] = [stored.get(idOf(manifest)), fresh.get(idOf(manifest))]
  if (!now || !before || !isChangedByUser(now, before)) return []
  const fields = createMergePatch(manifestOf(before), manifest)
  return Object.keys(fields).length > 0 ? [{ manifest, command: patch(manifest, fields) }] : []
}

/** An add-on makes new certificates in every cluster, and writes them into its Secrets and webhooks. */
export function isChangedByUser(now: KubeObject, installed: KubeObject): boolean {
  const comparable = (object: KubeObject): string =>
    JSON.stringify(manifestOf(object), (key, value: unknown) => (key === 'caBundle' ? undefined : value))
  const hasOtherManager = now.metadata.managedFields?.some(
    ({ manager }) => !installed.metadata.managedFields?.some((one) => one.manager === manager),
  )
  return (
    (now.kind !== 'Secret' || hasOtherManager === true) &&
    !deepEqual(JSON.parse(comparable(now)), JSON.parse(comparable(installed)))
  )
}

function withoutEnforcement(namespace: KubeObject): KubeObject {
  const labels = without(namespace.metadata.labels, (key) => key === podSecurityLabel) as Record<string, string>
  return namespace.metadata.labels ? { ...namespace, metadata: { ...namespace.metadata, labels } } : namespace
}

/** No terminal shows a script, and what it does has no cause in the trace. */
function script(commands: readonly string[]): Input[] {
  if (commands.length === 0) return []
  return [{ type: 'script', machine: 'laptop', name: '', text: commands.join('\n'), isTraced: false, timeoutMs: 0 }]
}

function save({ name, text }: Bundle['files'][number]): Input {
  return { type: 'save', name, text }
}

function inject(fault: Fault): Input {
  return { type: 'chaos', fault }
}

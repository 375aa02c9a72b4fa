// Blocks deletion of claims while pods use them, of volumes while they are bound, and of VolumeAttributesClasses while either
// references them. Also keeps the Unused condition of claims. Like pkg/controller/volume/pvcprotection, pvprotection and vacprotection.
import { isControlledBy, type KubeObject, keyOf } from '#workers/apimachinery/object.ts'
import type { Resource } from '#workers/apimachinery/resource.ts'
import { isPodTerminal } from '#workers/apis/core/pod/conditions.ts'
import { ephemeralClaimsOf } from '#workers/apis/core/pod/ephemeral-volumes.ts'
import { claimsOf } from '#workers/apis/core/pod/volume-claims.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import { persistentVolumeClaims, persistentVolumes, volumeAttributesClasses } from '#workers/apis/resources.ts'
import type { VolumeAttributesClass } from '#workers/apis/storage/types.ts'
import { isApiError, type RestClient } from '#workers/client-go/rest-client.ts'
import { WorkQueue } from '#workers/client-go/work-queue.ts'
import type { ControllerContext } from '../../controller-context.ts'
import { podInformer } from '../../pod-indexes.ts'

const claimFinalizer = 'kubernetes.io/pvc-protection'
const volumeFinalizer = 'kubernetes.io/pv-protection'
const classFinalizer = 'kubernetes.io/vac-protection'

export function startClaimProtection(context: ControllerContext): void {
  const { host, informers } = context
  const client = context.client('pvc-protection-controller')
  const queue = new WorkQueue(host, 'pvc-protection')
  const claims = informers.informer<PersistentVolumeClaim>(persistentVolumeClaims)
  const pods = podInformer(informers)
  const look = (claim: PersistentVolumeClaim) => {
    if (isHeld(claim, claimFinalizer) || claim.status?.phase === 'Bound') queue.add(keyOf(claim))
  }
  claims.addHandler({ onAdd: look, onUpdate: (_, claim) => look(claim) })
  const lookAtClaimsOf = (pod: Pod) => {
    for (const name of claimsOf(pod)) queue.add(`${pod.metadata.namespace}/${name}`)
  }
  pods.addHandler({
    onAdd: lookAtClaimsOf,
    onUpdate: (_, pod) => {
      if (isShutDown(pod) || isPodTerminal(pod)) lookAtClaimsOf(pod)
    },
    onDelete: lookAtClaimsOf,
  })
  context.run({
    name: 'pvc-protection',
    queue,
    workers: 1,
    reconcile: async (key) => {
      const claim = claims.get(key)
      if (claim === undefined) return
      const { namespace = '', deletionTimestamp } = claim.metadata
      if (deletionTimestamp === undefined && claim.status?.phase === 'Bound') {
        const isUsed = pods.byIndex('namespace', namespace).some((pod) => !isPodTerminal(pod) && holds(pod, claim))
        return reportUse(client, claim, isUsed, host.clock.timestamp())
      }
      if (!isHeld(claim, claimFinalizer)) return
      // An unscheduled pod will never start with a terminating claim.
      const users = pods.byIndex('namespace', namespace).filter((pod) => pod.spec.nodeName && holds(pod, claim))
      if (users.length === 0) await letGo(client, persistentVolumeClaims, claim, claimFinalizer)
    },
  })
}

/** Like updateUnusedCondition. */
async function reportUse(
  client: RestClient,
  claim: PersistentVolumeClaim,
  isUsed: boolean,
  now: string,
): Promise<void> {
  const [status, reason, message] = isUsed
    ? ['False', 'PodUsingPVC', 'A pod is currently referencing this PVC']
    : ['True', 'NoPodsUsingPVC', 'No pods are currently referencing this PVC']
  const known = claim.status?.conditions ?? []
  if (known.some((one) => one.type === 'Unused' && one.status === status)) return
  const unused = { type: 'Unused', status, lastTransitionTime: now, reason, message }
  const conditions = [...known.filter(({ type }) => type !== 'Unused'), unused]
  await client.updateStatus(persistentVolumeClaims, { ...claim, status: { ...claim.status, conditions } })
}

/** A pod that is deleted in the foreground waits for its own claims, so these cannot wait for it. Like podUsesPVC. */
function holds(pod: Pod, claim: PersistentVolumeClaim): boolean {
  const { name } = claim.metadata
  if (!ephemeralClaimsOf(pod).has(name)) return claimsOf(pod).includes(name)
  return !isShutDown(pod) && isControlledBy(claim, pod.metadata.uid)
}

function isShutDown({ metadata }: Pod): boolean {
  return metadata.deletionGracePeriodSeconds === 0
}

export function startVolumeProtection(context: ControllerContext): void {
  const { host, informers } = context
  const client = context.client('pv-protection-controller')
  const queue = new WorkQueue(host, 'pv-protection')
  const volumes = informers.informer<PersistentVolume>(persistentVolumes)
  const look = (volume: PersistentVolume) => {
    if (isHeld(volume, volumeFinalizer)) queue.add(keyOf(volume))
  }
  volumes.addHandler({ onAdd: look, onUpdate: (_, volume) => look(volume) })
  context.run({
    name: 'pv-protection',
    queue,
    workers: 1,
    reconcile: async (name) => {
      const volume = volumes.get(name)
      if (volume === undefined || !isHeld(volume, volumeFinalizer) || volume.status?.phase === 'Bound') return
      await letGo(client, persistentVolumes, volume, volumeFinalizer)
    },
  })
}

export function startClassProtection(context: ControllerContext): void {
  const { host, informers } = context
  const client = context.client('volumeattributesclass-protection-controller')
  const queue = new WorkQueue(host, 'volumeattributesclass-protection')
  const classes = informers.informer<VolumeAttributesClass & KubeObject>(volumeAttributesClasses)
  const claims = informers.informer<PersistentVolumeClaim>(persistentVolumeClaims)
  const volumes = informers.informer<PersistentVolume>(persistentVolumes)
  const add = (names: readonly (string | undefined)[]) => {
    for (const name of names) if (name) queue.add(name)
  }
  classes.addHandler({
    onAdd: ({ metadata }) => queue.add(metadata.name),
    onUpdate: (_, { metadata }) => queue.add(metadata.name),
  })
  claims.addHandler({ onUpdate: (old) => add(classesOf(old)), onDelete: (claim) => add(classesOf(claim)) })
  volumes.addHandler({
    onUpdate: ({ spec }) => add([spec.volumeAttributesClassName]),
    onDelete: ({ spec }) => add([spec.volumeAttributesClassName]),
  })
  context.run({
    name: 'volumeattributesclass-protection',
    queue,
    workers: 1,
    reconcile: async (name) => {
      const found = classes.get(name)
      if (found === undefined) return
      const { deletionTimestamp, finalizers = [] } = found.metadata
      if (deletionTimestamp === undefined) {
        if (finalizers.includes(classFinalizer)) return
        const metadata = { ...found.metadata, finalizers: [...finalizers, classFinalizer] }
        await client.update(volumeAttributesClasses, { ...found, metadata })
        return
      }
      const isUsed =
        claims.list().some((claim) => classesOf(claim).includes(name)) ||
        volumes.list().some(({ spec }) => spec.volumeAttributesClassName === name)
      if (!isUsed && isHeld(found, classFinalizer)) await letGo(client, volumeAttributesClasses, found, classFinalizer)
    },
  })
}

/** A claim's desired, current and target classes. */
function classesOf({ spec, status }: PersistentVolumeClaim): readonly (string | undefined)[] {
  return [
    spec.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ]
}

function isHeld({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(finalizer) === true
}

async function letGo(client: RestClient, resource: Resource, object: KubeObject, finalizer: string): Promise<void> {
  const finalizers = (object.metadata.finalizers ?? []).filter((one) => one !== finalizer)
  try {
    await client.update(resource, { ...object, metadata: { ...object.metadata, finalizers } })
  } catch (error) {
    if (!isApiError(error, 'NotFound')) throw error
  }
}

// The persistent volume controller: binds claims to volumes, requests provisioning for unmatched claims, and releases the volumes
// of deleted claims. Like pkg/controller/volume/persistentvolume/pv_controller.go.

import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import { type KubeObject, keyOf } from '#workers/apimachinery/object.ts'
import { isPodTerminal } from '#workers/apis/core/pod/conditions.ts'
import { claimsOf } from '#workers/apis/core/pod/volume-claims.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import { persistentVolumeClaims, persistentVolumes, storageClasses } from '#workers/apis/resources.ts'
import type { StorageClass } from '#workers/apis/storage/types.ts'
import type { EventRecorder } from '#workers/client-go/event-recorder.ts'
import type { Informer } from '#workers/client-go/informer.ts'
import { isApiError, type RestClient } from '#workers/client-go/rest-client.ts'
import { WorkQueue } from '#workers/client-go/work-queue.ts'
import type { Host } from '#workers/simulation/host.ts'
import { type ControllerContext, traceRef } from '../../controller-context.ts'
import { isRejection } from '../../pod-control.ts'
import { podInformer } from '../../pod-indexes.ts'
import { WrittenVersions } from '../../written-versions.ts'
import {
  betaStorageProvisioner,
  bindCompleted,
  boundByController,
  provisionedBy,
  selectedNode,
  storageProvisioner,
} from './annotations.ts'
import { bestVolume, classOf, isMeantFor, mismatchOf } from './volume-match.ts'

/** The resync period for unbound objects: a new volume does not trigger a claim sync. */
const resyncMs = 15_000

export function startPersistentVolumeController(context: ControllerContext): void {
  const controller = new PersistentVolumeController(context)
  const { claimQueue, volumeQueue } = controller
  const reconcileClaim = (key: string) => controller.reconcileClaim(key)
  const reconcileVolume = (name: string) => controller.reconcileVolume(name)
  context.run({ name: 'persistentvolume-binder', queue: claimQueue, workers: 1, reconcile: reconcileClaim })
  context.run({ name: 'persistentvolume-binder-volumes', queue: volumeQueue, workers: 1, reconcile: reconcileVolume })
}

class PersistentVolumeController {
  readonly claimQueue: WorkQueue
  readonly volumeQueue: WorkQueue
  readonly #host: Host
  readonly #client: RestClient
  readonly #recorder: EventRecorder
  readonly #claims: Informer<PersistentVolumeClaim>
  readonly #volumes: Informer<PersistentVolume>
  readonly #classes: Informer<StorageClass>
  readonly #pods: Informer<Pod>
  readonly #written = new WrittenVersions()
  /** Volumes that are being recycled or have finished since the last resync, by UID. */
  readonly #recycling = new Map<string, 'busy' | 'over'>()

  constructor(context: ControllerContext) {
    const { host, informers } = context
    this.#host = host
    this.#client = context.client('persistent-volume-binder')
    this.#recorder = context.recorder('persistentvolume-controller', this.#client)
    this.claimQueue = new WorkQueue(host, 'claims')
    this.volumeQueue = new WorkQueue(host, 'volumes')
    this.#claims = informers.informer<PersistentVolumeClaim>(persistentVolumeClaims)
    this.#volumes = informers.informer<PersistentVolume>(persistentVolumes)
    this.#classes = informers.informer<StorageClass>(storageClasses)
    this.#pods = podInformer(informers)
    this.#claims.addHandler({
      onAdd: (claim) => this.claimQueue.add(keyOf(claim)),
      onUpdate: (_, claim) => this.claimQueue.add(keyOf(claim)),
      onDelete: (claim) => {
        this.#written.forget(claim)
        if (claim.spec.volumeName) this.volumeQueue.add(claim.spec.volumeName)
      },
    })
    this.#volumes.addHandler({
      onAdd: (volume) => this.volumeQueue.add(volume.metadata.name),
      onUpdate: (_, volume) => this.volumeQueue.add(volume.metadata.name),
      onDelete: (volume) => {
        this.#written.forget(volume)
        const { claimRef } = volume.spec
        if (claimRef) this.claimQueue.add(`${claimRef.namespace}/${claimRef.name}`)
      },
    })
    // Aligned to the clock, as if the timer had run since the program started.
    host.clock.every(resyncMs, () => this.#resync(), resyncMs - (host.clock.nowMs() % resyncMs))
  }

  #resync(): void {
    for (const [uid, state] of this.#recycling) if (state === 'over') this.#recycling.delete(uid)
    for (const claim of this.#claims.list()) if (!this.#isSettled(claim)) this.claimQueue.add(keyOf(claim))
    for (const { metadata, status } of this.#volumes.list())
      if (status?.phase !== 'Bound' && status?.phase !== 'Available') this.volumeQueue.add(metadata.name)
  }

  /** Whether the claim is bound and its volume agrees; the claimRef may have been removed. */
  #isSettled({ metadata, spec, status }: PersistentVolumeClaim): boolean {
    return status?.phase === 'Bound' && this.#volumes.get(spec.volumeName ?? '')?.spec.claimRef?.uid === metadata.uid
  }

  async reconcileClaim(key: string): Promise<void> {
    const claim = this.#claims.get(key)
    if (claim === undefined || this.#written.isStale(claim)) return
    if (claim.metadata.annotations?.[bindCompleted] === undefined) await this.#syncUnbound(claim)
    else await this.#syncBound(claim)
  }

  async #syncUnbound(claim: PersistentVolumeClaim): Promise<void> {
    const { volumeName } = claim.spec
    if (volumeName) return this.#syncPreBound(claim, volumeName)
    const isDelayed = this.#isDelayed(claim)
    const volume = bestVolume(claim, this.#volumes.list())
    if (volume !== undefined && (!isDelayed || isMeantFor(volume, claim))) return this.#bind(volume, claim)
    if (isDelayed) this.#reportDelay(claim)
    else if (classOf(claim) !== '') return this.#provision(claim)
    else {
      const text = 'no persistent volumes available for this claim and no storage class is set'
      this.#recorder.event(claim, 'Normal', 'FailedBinding', text)
    }
    await this.#setClaimPhase(claim, 'Pending')
  }

  /** The claim asks for a volume by its name. */
  async #syncPreBound(claim: PersistentVolumeClaim, volumeName: string): Promise<void> {
    const volume = this.#volumes.get(volumeName)
    if (volume === undefined) return this.#setClaimPhase(claim, 'Pending')
    const name = JSON.stringify(volumeName)
    const isFree = volume.spec.claimRef === undefined
    // A volume that names this claim is bound without a check.
    const mismatch = isFree && mismatchOf(volume, claim)
    if (mismatch)
      this.#recorder.event(claim, 'Warning', 'VolumeMismatch', `Cannot bind to requested volume ${name}: ${mismatch}`)
    else if (isFree || isMeantFor(volume, claim)) return this.#bind(volume, claim)
    else this.#recorder.event(claim, 'Warning', 'FailedBinding', `volume ${name} already bound to a different claim.`)
    await this.#setClaimPhase(claim, 'Pending')
  }

  async #syncBound(claim: PersistentVolumeClaim): Promise<void> {
    const lost = async (reason: string, text: string) => {
      if (claim.status?.phase === 'Lost') return
      this.#recorder.event(claim, 'Warning', reason, text)
      await this.#setClaimPhase(claim, 'Lost')
    }
    const volume = claim.spec.volumeName ? this.#volumes.get(claim.spec.volumeName) : undefined
    if (volume === undefined)
      return lost('ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!')
    if (volume.spec.claimRef === undefined || isMeantFor(volume, claim)) return this.#bind(volume, claim)
    const text = 'Two claims are bound to the same volume, this one is bound incorrectly'
    return lost('ClaimMisbound', text)
  }

  /** A class may delay binding until the consumer's node is known. */
  #isDelayed(claim: PersistentVolumeClaim): boolean {
    if (claim.metadata.annotations?.[selectedNode] !== undefined) return false
    return this.#classes.get(classOf(claim))?.volumeBindingMode === 'WaitForFirstConsumer'
  }

  #reportDelay(claim: PersistentVolumeClaim): void {
    const { namespace = '', name } = claim.metadata
    const waiting = this.#pods
      .byIndex('namespace', namespace)
      .filter((pod) => !pod.spec.nodeName && usesClaim(pod, name))
      .map((pod) => pod.metadata.name)
    if (waiting.length === 0) {
      const text = 'waiting for first consumer to be created before binding'
      return this.#recorder.event(claim, 'Normal', 'WaitForFirstConsumer', text)
    }
    const names = waiting.length > 1 ? `pods ${waiting.join(',')}` : `pod ${waiting[0]}`
    this.#recorder.event(claim, 'Normal', 'WaitForPodScheduled', `waiting for ${names} to be scheduled`)
  }

  /** All provisioners are external, and are triggered by an annotation. */
  async #provision(claim: PersistentVolumeClaim): Promise<void> {
    const name = classOf(claim)
    const storageClass = this.#classes.get(name)
    if (storageClass === undefined) {
      const text = `storageclass.storage.k8s.io ${JSON.stringify(name)} not found`
      this.#recorder.event(claim, 'Warning', 'ProvisioningFailed', text)
      return this.#setClaimPhase(claim, 'Pending')
    }
    const { provisioner } = storageClass
    let current = claim
    if (claim.metadata.annotations?.[storageProvisioner] !== provisioner) {
      const annotations = {
        ...claim.metadata.annotations,
        [betaStorageProvisioner]: provisioner,
        [storageProvisioner]: provisioner,
      }
      current = await this.#updateClaim({ ...claim, metadata: { ...claim.metadata, annotations } })
    }
    if (provisioner !== 'kubernetes.io/no-provisioner') {
      const text = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`
      this.#recorder.event(claim, 'Normal', 'ExternalProvisioning', text)
    }
    await this.#setClaimPhase(current, 'Pending')
  }

  /** Binds the volume first, then the claim. The next sync recovers from a crash in between. */
  async #bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<void> {
    const host = this.#host
    if (claim.status?.phase !== 'Bound')
      host.cause = host.trace.decision('bind', traceRef(claim), { volume: volume.metadata.name })
    const owned = await this.#setVolumePhase(await this.#bindVolume(volume, claim), 'Bound')
    const bound = await this.#bindClaim(claim, owned)
    // Once bound, a claim's capacity changes only when its file system is resized.
    const capacity = (bound.status?.phase === 'Bound' && bound.status.capacity) || owned.spec.capacity
    const status = { phase: 'Bound' as const, accessModes: owned.spec.accessModes, capacity }
    if (deepEqual(bound.status, { ...bound.status, ...status })) return
    this.#written.note(
      await this.#client.updateStatus<PersistentVolumeClaim>(persistentVolumeClaims, {
        ...bound,
        status: { ...bound.status, ...status },
      }),
    )
  }

  async #bindVolume(volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<PersistentVolume> {
    const { claimRef } = volume.spec
    if (claimRef?.uid === claim.metadata.uid) return volume
    const { namespace, name, uid, resourceVersion } = claim.metadata
    const own = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion }
    const metadata = claimRef === undefined ? annotated(volume, boundByController) : volume.metadata
    return this.#updateVolume({ ...volume, metadata, spec: { ...volume.spec, claimRef: { ...claimRef, ...own } } })
  }

  #bindClaim(
    claim: PersistentVolumeClaim,
    volume: PersistentVolume,
  ): PersistentVolumeClaim | Promise<PersistentVolumeClaim> {
    const { name } = volume.metadata
    const isNamed = claim.spec.volumeName === name
    if (isNamed && claim.metadata.annotations?.[bindCompleted] !== undefined) return claim
    const chosen = isNamed ? claim.metadata : annotated(claim, boundByController)
    const metadata = { ...chosen, annotations: { ...chosen.annotations, [bindCompleted]: 'yes' } }
    return this.#updateClaim({ ...claim, metadata, spec: { ...claim.spec, volumeName: name } })
  }

  async reconcileVolume(name: string): Promise<void> {
    const volume = this.#volumes.get(name)
    if (volume === undefined || this.#written.isStale(volume)) return
    const { claimRef } = volume.spec
    if (claimRef?.uid === undefined || claimRef.uid === '') {
      await this.#setVolumePhase(volume, 'Available')
      return
    }
    const key = `${claimRef.namespace}/${claimRef.name}`
    const claim = this.#claims.get(key) ?? (await this.#readClaim(claimRef.namespace ?? '', claimRef.name ?? ''))
    if (claim?.metadata.uid !== claimRef.uid) return this.#release(volume)
    if (!claim.spec.volumeName) return this.claimQueue.add(key)
    if (claim.spec.volumeName === name) {
      await this.#setVolumePhase(volume, 'Bound')
      return
    }
    if (volume.metadata.annotations?.[provisionedBy] && volume.spec.persistentVolumeReclaimPolicy === 'Delete')
      return this.#release(volume)
    // The claim is bound to another volume, so this one becomes available.
    await this.#unbind(volume)
  }

  async #readClaim(namespace: string, name: string): Promise<PersistentVolumeClaim | undefined> {
    try {
      return await this.#client.get<PersistentVolumeClaim>(persistentVolumeClaims, namespace, name)
    } catch (error) {
      if (isApiError(error, 'NotFound')) return undefined
      throw error
    }
  }

  /** The claim was deleted: applies the volume's reclaim policy. */
  async #release(volume: PersistentVolume): Promise<void> {
    const phase = volume.status?.phase
    const released =
      phase === 'Released' || phase === 'Failed' ? volume : await this.#setVolumePhase(volume, 'Released')
    const policy = released.spec.persistentVolumeReclaimPolicy
    if (policy === 'Recycle') this.#recycle(released)
    else if (policy === 'Delete' && released.status?.phase !== 'Failed') await this.#delete(released)
  }

  /** Runs in the background, since it waits for a pod. Failures are retried at the next resync. */
  #recycle(volume: PersistentVolume): void {
    const { uid = '', name } = volume.metadata
    if (this.#recycling.has(uid)) return
    this.#recycling.set(uid, 'busy')
    this.#host.spawn(async () => {
      try {
        const users = this.#usersOf(volume)
        if (users.length > 0) {
          const text = `Volume is used by pods: ${users.join(',')}`
          return this.#recorder.event(volume, 'Normal', 'VolumeFailedRecycle', text)
        }
        const { recycleVolume } = await this.#host.load(() => import('./volume-recycling.ts'))
        const fault = await recycleVolume(this.#host, this.#client, this.#recorder, volume)
        const current = await this.#client.get<PersistentVolume>(persistentVolumes, '', name)
        if (fault !== undefined) return await this.#fail(current, 'VolumeFailedRecycle', fault)
        this.#recorder.event(volume, 'Normal', 'VolumeRecycled', 'Volume recycled')
        await this.#unbind(current)
      } catch (error) {
        if (!isRejection(error)) throw error
      } finally {
        this.#recycling.set(uid, 'over')
      }
    })
  }

  /** Pods that still write to a volume whose claim is gone. */
  #usersOf({ spec: { claimRef } }: PersistentVolume): string[] {
    const { namespace = '', name = '' } = claimRef ?? {}
    if (this.#claims.get(`${namespace}/${name}`)) return []
    const users = this.#pods
      .byIndex('namespace', namespace)
      .filter((pod) => !isPodTerminal(pod) && usesClaim(pod, name))
    return users.map(keyOf).sort()
  }

  /** Makes the volume available again, keeping a pre-binding set by its creator. */
  async #unbind(volume: PersistentVolume): Promise<void> {
    const { [boundByController]: isOurs, ...annotations } = volume.metadata.annotations ?? {}
    const { claimRef, ...spec } = volume.spec
    const { uid: _uid, ...wanted } = claimRef ?? {}
    await this.#updateVolume({
      ...volume,
      metadata: { ...volume.metadata, annotations },
      spec: isOurs === undefined ? { ...spec, claimRef: wanted } : spec,
    })
  }

  async #delete(volume: PersistentVolume): Promise<void> {
    const { deletionFault, isDeletedElsewhere } = await this.#host.load(() => import('./volume-deletion.ts'))
    if (isDeletedElsewhere(volume)) return
    const fault = deletionFault(volume)
    if (fault !== undefined) return this.#fail(volume, 'VolumeFailedDelete', fault)
    try {
      await this.#client.delete(persistentVolumes, '', volume.metadata.name)
    } catch (error) {
      if (!isApiError(error, 'NotFound')) throw error
    }
  }

  async #fail(volume: PersistentVolume, reason: string, message: string): Promise<void> {
    if (volume.status?.phase === 'Failed') return
    this.#recorder.event(volume, 'Warning', reason, message)
    await this.#setVolumePhase(volume, 'Failed', message)
  }

  async #setClaimPhase(claim: PersistentVolumeClaim, phase: 'Pending' | 'Lost'): Promise<void> {
    if (claim.status?.phase === phase) return
    const status =
      phase === 'Lost'
        ? { ...claim.status, phase, accessModes: undefined, capacity: undefined }
        : { ...claim.status, phase }
    this.#written.note(
      await this.#client.updateStatus<PersistentVolumeClaim>(persistentVolumeClaims, { ...claim, status }),
    )
  }

  async #setVolumePhase(
    volume: PersistentVolume,
    phase: NonNullable<NonNullable<PersistentVolume['status']>['phase']>,
    message?: string,
  ): Promise<PersistentVolume> {
    if (volume.status?.phase === phase) return volume
    const { message: _message, ...rest } = volume.status ?? {}
    const lastPhaseTransitionTime = this.#host.clock.timestamp()
    const status = { ...rest, phase, lastPhaseTransitionTime, ...(message === undefined ? {} : { message }) }
    const written = await this.#client.updateStatus<PersistentVolume>(persistentVolumes, { ...volume, status })
    this.#written.note(written)
    return written
  }

  async #updateVolume(volume: PersistentVolume): Promise<PersistentVolume> {
    const written = await this.#client.update<PersistentVolume>(persistentVolumes, volume)
    this.#written.note(written)
    return written
  }

  async #updateClaim(claim: PersistentVolumeClaim): Promise<PersistentVolumeClaim> {
    const written = await this.#client.update<PersistentVolumeClaim>(persistentVolumeClaims, claim)
    this.#written.note(written)
    return written
  }
}

function usesClaim(pod: Pod, name: string): boolean {
  return claimsOf(pod).includes(name)
}

function annotated<T extends KubeObject>({ metadata }: T, annotation: string): T['metadata'] {
  return { ...metadata, annotations: { ...metadata.annotations, [annotation]: 'yes' } }
}

// The sidecars that turn API objects into calls of the controller plugin. Like external-provisioner, external-attacher and
// external-resizer of kubernetes-csi.
import { type KubeObject, keyOf } from '../../apimachinery/object.ts'
import { integerValue } from '../../apimachinery/quantity.ts'
import type { Resource } from '../../apimachinery/resource.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../../apis/core/types.ts'
import { storageClassOf } from '../../apis/core/volume-columns.ts'
import { csiNodes, persistentVolumeClaims, persistentVolumes, storageClasses } from '../../apis/resources.ts'
import { volumeAttachments } from '../../apis/storage/csi-objects.ts'
import type { CSINode, StorageClass, VolumeAttachment } from '../../apis/storage/types.ts'
import { RetryLater, runController } from '../../client-go/controller.ts'
import { EventRecorder } from '../../client-go/event-recorder.ts'
import { Informer } from '../../client-go/informer.ts'
import { inClusterConfig } from '../../client-go/kubeconfig.ts'
import { isApiError, RestClient } from '../../client-go/rest-client.ts'
import { WorkQueue } from '../../client-go/work-queue.ts'
import { klog } from '../../component-base/klog.ts'
import { type Csi, type CsiRequest, type CsiResponse, standInParameter } from '../../protocols/csi.ts'
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { controllerSocket, driverName } from './rpc.ts'

/** A failed call. It is reported and retried with backoff. */
class CallError extends RetryLater {}

class Sidecar {
  readonly host: Host
  readonly client: RestClient
  readonly recorder: EventRecorder
  readonly #name: string

  constructor(host: Host, name: string) {
    this.host = host
    this.#name = name
    this.client = new RestClient(host, { ...inClusterConfig(host), userAgent: name, qps: 0 })
    this.recorder = new EventRecorder(host, this.client, name)
  }

  watch<T extends KubeObject>(
    resource: Resource,
    reconcile: (object: T) => Promise<void>,
    onFailure: (object: T, message: string) => unknown,
  ): void {
    const informer = new Informer<T>(this.host, this.client, resource)
    const queue = new WorkQueue(this.host, resource.plural)
    informer.addHandler({
      onAdd: (object) => queue.add(keyOf(object)),
      onUpdate: (_, object) => queue.add(keyOf(object)),
    })
    informer.start()
    runController(this.host, {
      name: this.#name,
      queue,
      workers: 1,
      reconcile: async (key) => {
        const object = informer.get(key)
        if (!object) return
        try {
          await reconcile(object)
        } catch (error) {
          if (!(error instanceof CallError)) throw error
          await onFailure(object, error.message)
          await this.host.clock.sleep(1000)
          throw error
        }
      },
    })
  }

  async call(request: CsiRequest): Promise<CsiResponse> {
    klog(this.host, 'I', 'connection.go:1', `GRPC call: /csi.v1.Controller/${request.type}`)
    const response = await this.host.network.call<Csi>('csi', controllerSocket, request, { timeoutMs: 15_000 })
    if (response.error) throw new CallError(response.error)
    return response
  }

  volume(name: string): Promise<PersistentVolume | undefined> {
    return this.client.get<PersistentVolume>(persistentVolumes, '', name).catch((error: unknown) => {
      if (!isApiError(error, 'NotFound')) throw error
      return undefined
    })
  }
}

const requestedBytes = ({ spec }: PersistentVolumeClaim): number => integerValue(spec.resources?.requests?.['storage'])
const quantityOf = (bytes = 0): string => (bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}Gi` : `${bytes / 2 ** 20}Mi`)
const provisionedBy = 'pv.kubernetes.io/provisioned-by'

export function runProvisioner(host: Host): void {
  const sidecar = new Sidecar(host, 'csi-provisioner')
  const { client, recorder } = sidecar
  const provision = async (claim: PersistentVolumeClaim): Promise<void> => {
    const { annotations, namespace, name, uid, deletionTimestamp } = claim.metadata
    const { accessModes: requested = [], volumeMode = 'Filesystem', volumeName, dataSource } = claim.spec
    if (volumeName || deletionTimestamp || annotations?.['volume.kubernetes.io/storage-provisioner'] !== driverName)
      return
    const volume = `pvc-${uid}`
    if (await sidecar.volume(volume)) return
    const storageClassName = storageClassOf(claim)
    const { reclaimPolicy, parameters = {} } = await client.get<StorageClass>(storageClasses, '', storageClassName)
    recorder.event(
      claim,
      'Normal',
      'Provisioning',
      `External provisioner is provisioning volume for claim "${keyOf(claim)}"`,
    )
    const standIn = parameters[standInParameter]
    // The attach-detach controller reads the volume's modes, not the claim's.
    const isWidened = standIn === 'shared' && !requested.includes('ReadWriteOncePod')
    const accessModes = isWidened ? [...new Set([...requested, 'ReadWriteMany'])] : requested
    if (standIn && dataSource) reportNoEffect(host, "a claim's dataSource")
    if (!standIn && (dataSource || Object.keys(parameters).length > 0))
      throw new CallError('this driver supports neither a dataSource nor StorageClass parameters')
    const { volumeId, capacityBytes } = await sidecar.call({
      type: 'CreateVolume',
      name: volume,
      requiredBytes: requestedBytes(claim),
      accessModes,
      volumeMode,
      ...(standIn && { parameters }),
    })
    await client.create<unknown>(persistentVolumes, '', {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: volume, annotations: { [provisionedBy]: driverName } },
      spec: {
        accessModes,
        volumeMode,
        storageClassName,
        capacity: { storage: quantityOf(capacityBytes) },
        claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid },
        csi: { driver: driverName, volumeHandle: volumeId, fsType: 'ext4' },
        persistentVolumeReclaimPolicy: reclaimPolicy,
      },
    })
    recorder.event(claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volume}`)
  }
  const reclaim = async ({ metadata, spec, status }: PersistentVolume): Promise<void> => {
    if (
      spec.csi?.driver !== driverName ||
      status?.phase !== 'Released' ||
      spec.persistentVolumeReclaimPolicy !== 'Delete' ||
      metadata.deletionTimestamp
    )
      return
    await sidecar.call({ type: 'DeleteVolume', volumeId: spec.csi.volumeHandle })
    await client.delete(persistentVolumes, '', metadata.name)
  }
  sidecar.watch(persistentVolumeClaims, provision, (claim, message) =>
    recorder.event(
      claim,
      'Warning',
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${storageClassOf(claim)}": ${message}`,
    ),
  )
  sidecar.watch(persistentVolumes, reclaim, (volume, message) =>
    recorder.event(volume, 'Warning', 'VolumeFailedDelete', message),
  )
}

export function runAttacher(host: Host): void {
  const sidecar = new Sidecar(host, 'csi-attacher')
  const { client } = sidecar
  const finalizer = `external-attacher/${driverName.replaceAll('.', '-')}`
  const patch = ({ metadata }: VolumeAttachment, body: unknown, subresource = ''): Promise<unknown> =>
    client.patch(volumeAttachments, '', metadata.name, 'merge', body, subresource)
  const reconcile = async (attachment: VolumeAttachment): Promise<void> => {
    const { metadata, spec, status } = attachment
    const finalizers = metadata.finalizers ?? []
    if (
      spec.attacher !== driverName ||
      (metadata.deletionTimestamp ? !finalizers.includes(finalizer) : status?.attached)
    )
      return
    // The change of the finalizers starts the next pass.
    if (!finalizers.includes(finalizer))
      return void (await patch(attachment, { metadata: { finalizers: [...finalizers, finalizer] } }))
    const volumeId = (await sidecar.volume(spec.source.persistentVolumeName ?? ''))?.spec.csi?.volumeHandle ?? ''
    if (metadata.deletionTimestamp) {
      await sidecar.call({ type: 'ControllerUnpublishVolume', volumeId, nodeId: spec.nodeName })
      return void (await patch(attachment, { metadata: { finalizers: finalizers.filter((one) => one !== finalizer) } }))
    }
    const { drivers } = (await client.get<CSINode>(csiNodes, '', spec.nodeName)).spec
    if (!drivers?.some(({ name }) => name === driverName))
      throw new CallError(`CSINode ${spec.nodeName} does not contain driver ${driverName}`)
    const { publishContext } = await sidecar.call({ type: 'ControllerPublishVolume', volumeId, nodeId: spec.nodeName })
    await patch(
      attachment,
      { status: { attached: true, attachmentMetadata: publishContext, attachError: null } },
      'status',
    )
  }
  sidecar.watch(volumeAttachments, reconcile, async (attachment, message) => {
    if (attachment.status?.attachError?.message !== message)
      await patch(attachment, { status: { attachError: { message, time: host.clock.timestamp() } } }, 'status')
  })
}

export function runResizer(host: Host): void {
  const sidecar = new Sidecar(host, 'csi-resizer')
  const { client, recorder } = sidecar
  const resize = async (claim: PersistentVolumeClaim): Promise<void> => {
    const { status, spec, metadata } = claim
    if (status?.phase !== 'Bound' || requestedBytes(claim) <= integerValue(status.capacity?.['storage'])) return
    const volume = await sidecar.volume(spec.volumeName ?? '')
    if (volume?.spec.csi?.driver !== driverName) return
    const isPending = status.conditions?.some(({ type }) => type === 'FileSystemResizePending')
    if (isPending && requestedBytes(claim) <= integerValue(volume.spec.capacity?.['storage'])) return
    recorder.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`)
    const { capacityBytes } = await sidecar.call({
      type: 'ControllerExpandVolume',
      volumeId: volume.spec.csi.volumeHandle,
      requiredBytes: requestedBytes(claim),
    })
    await client.patch(persistentVolumes, '', volume.metadata.name, 'merge', {
      spec: { capacity: { storage: quantityOf(capacityBytes) } },
    })
    const message = 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.'
    const conditions = [
      ...(status.conditions ?? []).filter(({ type }) => type !== 'FileSystemResizePending'),
      { type: 'FileSystemResizePending', status: 'True', message, lastTransitionTime: host.clock.timestamp() },
    ]
    await client.patch(
      persistentVolumeClaims,
      metadata.namespace ?? '',
      metadata.name,
      'merge',
      { status: { conditions } },
      'status',
    )
    recorder.event(claim, 'Normal', 'FileSystemResizeRequired', 'Require file system resize of volume on node')
  }
  sidecar.watch(persistentVolumeClaims, resize, (claim, message) =>
    recorder.event(
      claim,
      'Warning',
      'VolumeResizeFailed',
      `resize volume "${claim.spec.volumeName}" by resizer "${driverName}" failed: ${message}`,
    ),
  )
}

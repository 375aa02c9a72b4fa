// The kubelet's side of CSI: registers drivers, and stages, publishes and expands their volumes. Like pkg/volume/csi.
import { integerValue } from '#workers/apimachinery/quantity.ts'
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import { registeredDrivers, registrationOf } from '#workers/apis/resource/driver-sockets.ts'
import { csiNodes, nodes, persistentVolumeClaims, persistentVolumes } from '#workers/apis/resources.ts'
import {
  attachmentName,
  type CsiSource,
  csiDrivers,
  uniqueVolumeName,
  volumeAttachments,
} from '#workers/apis/storage/csi-objects.ts'
import type { CSIDriver, VolumeAttachment } from '#workers/apis/storage/types.ts'
import { isApiError, type RestClient } from '#workers/client-go/rest-client.ts'
import { klog } from '#workers/component-base/klog.ts'
import { sha256 } from '#workers/lib/hash.ts'
import { type Csi, type CsiRequest, type CsiResponse, csiPluginType, nodeSocketOf } from '#workers/protocols/csi.ts'
import type { Host } from '#workers/simulation/host.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import type { PodEvents } from '../pod/pod-events.ts'
import { MountError, NotAttachedError } from './mount-error.ts'

/** A volume that is staged on this node, and the pods to which it is published. */
type Staged = {
  readonly volume: PersistentVolume
  readonly csi: CsiSource
  readonly pods: Map<string, Pod>
  isReady: boolean
}

const retryMs = 5000
/** The real kubelet checks for a pending resize when it syncs a pod. */
const resizeCheckMs = 30_000

const stagingPathOf = ({ driver, volumeHandle }: CsiSource): string =>
  `/var/lib/kubelet/plugins/kubernetes.io/csi/${driver}/${sha256(volumeHandle)}/globalmount`
const targetPathOf = (podUid: string, { metadata }: PersistentVolume): string =>
  `/var/lib/kubelet/pods/${podUid}/volumes/kubernetes.io~csi/${metadata.name}/mount`

export class CsiVolumes {
  readonly #host: Host
  readonly #client: RestClient
  readonly #events: PodEvents
  readonly #nodeName: string
  /** By unique volume name. */
  readonly #staged = new Map<string, Staged>()
  readonly #unstaging = new Set<string>()

  constructor(host: Host, client: RestClient, events: PodEvents, nodeName: string) {
    this.#host = host
    this.#client = client
    this.#events = events
    this.#nodeName = nodeName
    host.clock.every(resizeCheckMs, () => {
      for (const staged of this.#staged.values())
        if (staged.isReady) host.spawn(() => this.#expand(staged).catch((error) => this.#log(error)))
    })
  }

  /** Lists the registered drivers in the node's CSINode. */
  driversChanged(): void {
    this.#retry(async () => {
      const drivers: unknown[] = []
      for (const name of registeredDrivers(this.#host.disk).filter((one) => this.#isRegistered(one)))
        drivers.push({ name, nodeID: (await this.#call(name, { type: 'NodeGetInfo' })).nodeId, topologyKeys: null })
      await this.#client.patch(csiNodes, '', this.#nodeName, 'merge', { spec: { drivers } })
      // After a reboot, the node still lists the volumes that it had.
      await this.#reportInUse()
    })
  }

  /** Returns the directory that the pod's containers mount. Rejects with a MountError. */
  async setUp(pod: Pod, volume: PersistentVolume, csi: CsiSource): Promise<string> {
    const [name, uid, volumeId] = [uniqueVolumeName(csi), pod.metadata.uid ?? '', csi.volumeHandle]
    if (this.#unstaging.has(name)) throw new NotAttachedError()
    const publishContext = await this.#publishContext(csi)
    const staged = this.#staged.get(name) ?? { volume, csi, pods: new Map<string, Pod>(), isReady: false }
    this.#staged.set(name, staged)
    staged.pods.set(uid, pod)
    const [stagingTargetPath, targetPath] = [stagingPathOf(csi), targetPathOf(uid, volume)]
    if (!staged.isReady) {
      await this.#reportInUse()
      await this.#call(csi.driver, { type: 'NodeStageVolume', volumeId, stagingTargetPath, publishContext })
      staged.isReady = true
    }
    await this.#call(csi.driver, { type: 'NodePublishVolume', volumeId, stagingTargetPath, targetPath })
    await this.#expand(staged)
    return targetPath
  }

  /** Unpublishes the volumes of a pod, and unstages those that no other pod uses. */
  tearDown(uid: string): void {
    for (const [name, { volume, csi, pods }] of this.#staged) {
      if (!pods.delete(uid)) continue
      const [isLast, volumeId] = [pods.size === 0, csi.volumeHandle]
      if (isLast && this.#staged.delete(name)) this.#unstaging.add(name)
      this.#retry(async () => {
        await this.#call(csi.driver, { type: 'NodeUnpublishVolume', volumeId, targetPath: targetPathOf(uid, volume) })
        if (!isLast) return
        await this.#call(csi.driver, { type: 'NodeUnstageVolume', volumeId, stagingTargetPath: stagingPathOf(csi) })
        this.#unstaging.delete(name)
        this.#retry(() => this.#reportInUse())
      })
    }
  }

  async #publishContext(csi: CsiSource): Promise<Readonly<Record<string, string>>> {
    const absent = (error: unknown): undefined => {
      // The node authorizer denies an attachment that does not exist.
      if (!isApiError(error, 'NotFound', 'Forbidden')) throw error
    }
    const attachment = await this.#client
      .get<VolumeAttachment>(volumeAttachments, '', attachmentName(csi, this.#nodeName))
      .catch(absent)
    if (attachment?.status?.attached && !attachment.metadata.deletionTimestamp)
      return attachment.status.attachmentMetadata ?? {}
    if (
      !attachment &&
      (await this.#client.get<CSIDriver>(csiDrivers, '', csi.driver).catch(absent))?.spec.attachRequired === false
    )
      return {}
    throw new NotAttachedError()
  }

  /** Grows the file system once the driver's controller has grown the volume. */
  async #expand({ volume, csi, pods }: Staged): Promise<void> {
    const { namespace = '', name = '' } = volume.spec.claimRef ?? {}
    const { status } = await this.#client.get<PersistentVolumeClaim>(persistentVolumeClaims, namespace, name)
    if (!status?.conditions?.some(({ type }) => type === 'FileSystemResizePending')) return
    const { capacity } = (await this.#client.get<PersistentVolume>(persistentVolumes, '', volume.metadata.name)).spec
    if (integerValue(capacity?.['storage']) <= integerValue(status.capacity?.['storage'])) return
    await this.#call(csi.driver, {
      type: 'NodeExpandVolume',
      volumeId: csi.volumeHandle,
      stagingTargetPath: stagingPathOf(csi),
    })
    await this.#client.patch(
      persistentVolumeClaims,
      namespace,
      name,
      'merge',
      { status: { capacity, conditions: status.conditions.filter(({ type }) => type !== 'FileSystemResizePending') } },
      'status',
    )
    for (const pod of pods.values())
      this.#events.normal(
        pod,
        '',
        'FileSystemResizeSuccessful',
        `MountVolume.NodeExpandVolume succeeded for volume "${volume.metadata.name}" ${this.#nodeName}`,
      )
  }

  /** The attach-detach controller does not detach what is listed here. */
  async #reportInUse(): Promise<void> {
    const names = [...this.#staged.keys(), ...this.#unstaging].sort()
    await this.#client.patch(
      nodes,
      '',
      this.#nodeName,
      'merge',
      { status: { volumesInUse: names.length > 0 ? names : null } },
      'status',
    )
  }

  #isRegistered(driver: string): boolean {
    return this.#host.disk.readText(registrationOf(driver)) === csiPluginType
  }

  async #call(driver: string, request: CsiRequest): Promise<CsiResponse> {
    if (!this.#isRegistered(driver))
      throw new MountError(`kubernetes.io/csi: driver name ${driver} not found in the list of registered CSI drivers`)
    const response = await this.#host.network.call<Csi>('csi', nodeSocketOf(driver), request, { timeoutMs: 120_000 })
    if (response.error) throw new MountError(response.error)
    return response
  }

  #retry(operation: () => Promise<void>): void {
    this.#host.spawn(async () => {
      for (let delayMs = retryMs; ; delayMs = Math.min(2 * delayMs, 120_000)) {
        try {
          return await operation()
        } catch (error) {
          this.#log(error)
        }
        await this.#host.clock.sleep(delayMs)
      }
    })
  }

  #log(error: unknown): void {
    if (!(error instanceof MountError || error instanceof NetworkError || isApiError(error))) throw error
    klog(this.#host, 'E', 'csi_plugin.go:1', 'CSI operation failed', { err: error.message })
  }
}

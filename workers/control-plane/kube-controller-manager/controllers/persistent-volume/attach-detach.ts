// Creates a VolumeAttachment for each CSI volume on each node where a pod needs it, and deletes it once the kubelet has
// unmounted the volume. Like pkg/controller/volume/attachdetach.
import { claimOf } from '#workers/apis/core/pod/volume-claims.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod } from '#workers/apis/core/types.ts'
import { nodes, persistentVolumeClaims, persistentVolumes, pods } from '#workers/apis/resources.ts'
import { attachmentName, csiDrivers, uniqueVolumeName, volumeAttachments } from '#workers/apis/storage/csi-objects.ts'
import type { CSIDriver, VolumeAttachment } from '#workers/apis/storage/types.ts'
import { isApiError } from '#workers/client-go/rest-client.ts'
import { WorkQueue } from '#workers/client-go/work-queue.ts'
import type { ControllerContext } from '../../controller-context.ts'

/** How long a volume that no pod needs may stay mounted before it is detached anyway. */
const maxUnmountMs = 360_000
const attachTimeoutMs = 120_000

export function startAttachDetachController(context: ControllerContext): void {
  const { host, informers } = context
  const client = context.client('attachdetach-controller')
  const recorder = context.recorder('attachdetach-controller', client)
  const queue = new WorkQueue(host, 'attachdetach')
  const claimKeys = (pod: Pod): string[] =>
    (pod.spec.volumes ?? [])
      .flatMap((volume) => claimOf(pod, volume) ?? [])
      .map((name) => `${pod.metadata.namespace}/${name}`)
  const podCache = informers.informer<Pod>(pods, { indexers: { claimKeys } })
  const claims = informers.informer<PersistentVolumeClaim>(persistentVolumeClaims)
  const volumes = informers.informer<PersistentVolume>(persistentVolumes)
  const nodeCache = informers.informer<Node>(nodes)
  const drivers = informers.informer<CSIDriver>(csiDrivers)
  const volumeOf = ({ spec }: VolumeAttachment): string[] => [spec.source.persistentVolumeName ?? '']
  const attachments = informers.informer<VolumeAttachment>(volumeAttachments, { indexers: { volumeOf } })
  /** When each attachment was first found to be unneeded. */
  const unneededSinceMs = new Map<string, number>()
  /** The last event of each pod, by volume. */
  const reported = new Map<string, Map<string, string>>()

  const onChange = <T>(keys: (object: T) => readonly string[]) => {
    const add = (object: T): void => {
      for (const key of keys(object)) queue.add(key)
    }
    return { onAdd: add, onUpdate: (_: T, object: T) => add(object), onDelete: add }
  }
  const onNode = (node: string): VolumeAttachment[] => attachments.list().filter(({ spec }) => spec.nodeName === node)
  podCache.addHandler(onChange((pod) => claimKeys(pod).flatMap((key) => claims.get(key)?.spec.volumeName ?? [])))
  volumes.addHandler(onChange(({ metadata }) => [metadata.name]))
  attachments.addHandler(onChange(volumeOf))
  nodeCache.addHandler(onChange(({ metadata }) => onNode(metadata.name).flatMap(volumeOf)))

  async function detach(attachment: VolumeAttachment, volumeName: string, uniqueName: string): Promise<void> {
    const { name } = attachment.metadata
    const node = nodeCache.get(attachment.spec.nodeName)
    const sinceMs = unneededSinceMs.get(name) ?? host.clock.nowMs()
    unneededSinceMs.set(name, sinceMs)
    const isOutOfService = node?.spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service')
    const leftMs = sinceMs + maxUnmountMs - host.clock.nowMs()
    if (node?.status?.volumesInUse?.includes(uniqueName) && !isOutOfService && leftMs > 0)
      return queue.addAfter(volumeName, leftMs)
    unneededSinceMs.delete(name)
    await client.delete(volumeAttachments, '', name).catch(ignore('NotFound'))
  }

  async function reportOnNode(node: Node, uniqueName: string, isAttached: boolean): Promise<void> {
    const before = node.status?.volumesAttached ?? []
    if (before.some(({ name }) => name === uniqueName) === isAttached) return
    const volumesAttached = isAttached
      ? [...before, { name: uniqueName, devicePath: '' }]
      : before.filter(({ name }) => name !== uniqueName)
    const patch = { metadata: { resourceVersion: node.metadata.resourceVersion }, status: { volumesAttached } }
    await client.patch(nodes, '', node.metadata.name, 'merge', patch, 'status')
  }

  async function reconcile(name: string): Promise<void> {
    const { csi, claimRef, accessModes = [] } = volumes.get(name)?.spec ?? {}
    if (!csi) return void reported.delete(name)
    const existing = attachments.byIndex('volumeOf', name)
    const users = (
      drivers.get(csi.driver)?.spec.attachRequired === false
        ? []
        : podCache.byIndex('claimKeys', `${claimRef?.namespace}/${claimRef?.name}`)
    ).filter(({ spec, status }) => spec.nodeName && status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
    for (const attachment of existing)
      if (users.some(({ spec }) => spec.nodeName === attachment.spec.nodeName))
        unneededSinceMs.delete(attachment.metadata.name)
      else if (!attachment.metadata.deletionTimestamp) await detach(attachment, name, uniqueVolumeName(csi))
    const messages = new Map<string, string>()
    const report = (pod: Pod, message: string): void => {
      const { uid = '' } = pod.metadata
      const isSuccess = message.includes('succeeded')
      if (reported.get(name)?.get(uid) !== message)
        recorder.event(
          pod,
          isSuccess ? 'Normal' : 'Warning',
          isSuccess ? 'SuccessfulAttachVolume' : 'FailedAttachVolume',
          message,
        )
      messages.set(uid, message)
    }
    const isExclusive = !accessModes.some((mode) => mode.endsWith('Many'))
    for (const pod of users) {
      const { nodeName = '' } = pod.spec
      const own = existing.find(({ spec }) => spec.nodeName === nodeName)
      const failed = `AttachVolume.Attach failed for volume "${name}" : `
      if (own?.status?.attached) report(pod, `AttachVolume.Attach succeeded for volume "${name}" `)
      else if (own?.status?.attachError) report(pod, `${failed}${own.status.attachError.message}`)
      else if (own) {
        const leftMs = Date.parse(own.metadata.creationTimestamp ?? '') + attachTimeoutMs - host.clock.unixMs()
        if (leftMs > 0) queue.addAfter(name, leftMs)
        else
          report(
            pod,
            `${failed}timed out waiting for external-attacher of ${csi.driver} CSI driver to attach volume ${csi.volumeHandle}`,
          )
      } else if (isExclusive && existing.length > 0) {
        const holders = users
          .filter(({ spec }) => spec.nodeName === existing[0]?.spec.nodeName)
          .map(({ metadata }) => metadata.name)
        const reason =
          holders.length > 0
            ? `used by pod(s) ${holders.join(', ')}`
            : "exclusively attached to one node and can't be attached to another"
        report(pod, `Multi-Attach error for volume "${name}" Volume is already ${reason}`)
      } else {
        const spec = { attacher: csi.driver, nodeName, source: { persistentVolumeName: name } }
        const attachment = {
          apiVersion: 'storage.k8s.io/v1',
          kind: 'VolumeAttachment',
          metadata: { name: attachmentName(csi, nodeName) },
          spec,
        }
        await client.create(volumeAttachments, '', attachment).catch(ignore('AlreadyExists'))
        // The watch delivers the attachment, and the other pods are handled then.
        break
      }
    }
    reported.set(name, messages)
    for (const node of nodeCache.list())
      await reportOnNode(
        node,
        uniqueVolumeName(csi),
        existing.some(({ spec, status }) => spec.nodeName === node.metadata.name && status?.attached),
      )
  }

  context.run({ name: 'persistentvolume-attach-detach', queue, workers: 1, reconcile })
}

function ignore(reason: string): (error: unknown) => void {
  return (error) => {
    if (!isApiError(error, reason)) throw error
  }
}

// The objects through which the kubelet, the attach-detach controller and a CSI driver cooperate.
import type { Resource } from '../../apimachinery/resource.ts'
import { sha256 } from '../../lib/hash.ts'
import type { PersistentVolume } from '../core/types.ts'

const resource = (plural: string): Resource => ({ group: 'storage.k8s.io', version: 'v1', plural, namespaced: false })

export const csiDrivers = resource('csidrivers')
export const volumeAttachments = resource('volumeattachments')

export type CsiSource = NonNullable<PersistentVolume['spec']['csi']>

/** Like getAttachmentName in pkg/volume/csi. */
export function attachmentName({ volumeHandle, driver }: CsiSource, node: string): string {
  return `csi-${sha256(`${volumeHandle}${driver}${node}`)}`
}

/** As in a Node's `volumesInUse` and `volumesAttached`. */
export function uniqueVolumeName({ volumeHandle, driver }: CsiSource): string {
  return `kubernetes.io/csi/${driver}^${volumeHandle}`
}

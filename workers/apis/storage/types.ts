// Written by scripts/gen-api-types.mjs from api-facts.json. Objects are shared by reference and never changed.
import type { LabelSelector, ObjectMeta } from '../../apimachinery/meta-types.ts'
import type { PersistentVolumeSpec, TopologySelectorTerm } from '../../apis/core/types.ts'
export type CSIDriver = {
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata: ObjectMeta
  readonly spec: CSIDriverSpec
}

export type CSIDriverSpec = {
  readonly attachRequired?: boolean | undefined
  readonly fsGroupPolicy?: string | undefined
  readonly nodeAllocatableUpdatePeriodSeconds?: number | undefined
  readonly podInfoOnMount?: boolean | undefined
  readonly preventPodSchedulingIfMissing?: boolean | undefined
  readonly requiresRepublish?: boolean | undefined
  readonly seLinuxMount?: boolean | undefined
  readonly serviceAccountTokenInSecrets?: boolean | undefined
  readonly storageCapacity?: boolean | undefined
  readonly tokenRequests?: readonly TokenRequest[] | undefined
  readonly volumeLifecycleModes?: readonly string[] | undefined
}

export type CSINode = {
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata: ObjectMeta
  readonly spec: CSINodeSpec
  readonly status?: CSINodeStatus | undefined
}

export type CSINodeDriver = {
  readonly allocatable?: VolumeNodeResources | undefined
  readonly name: string
  readonly nodeID: string
  readonly topologyKeys?: readonly string[] | undefined
}

export type CSINodeSpec = {
  readonly drivers: readonly CSINodeDriver[]
}

export type CSINodeStatus = {
  readonly storageHealth?: readonly StorageHealth[] | undefined
}

export type CSIStorageCapacity = {
  readonly apiVersion?: string | undefined
  readonly capacity?: string | undefined
  readonly kind?: string | undefined
  readonly maximumVolumeSize?: string | undefined
  readonly metadata: ObjectMeta
  readonly nodeTopology?: LabelSelector | undefined
  readonly storageClassName: string
}

export type StorageClass = {
  readonly allowVolumeExpansion?: boolean | undefined
  readonly allowedTopologies?: readonly TopologySelectorTerm[] | undefined
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata: ObjectMeta
  readonly mountOptions?: readonly string[] | undefined
  readonly parameters?: Readonly<Record<string, string>> | undefined
  readonly provisioner: string
  readonly reclaimPolicy?: 'Delete' | 'Recycle' | 'Retain' | undefined
  readonly volumeBindingMode?: 'Immediate' | 'WaitForFirstConsumer' | undefined
}

export type StorageHealth = {
  readonly healthConditions?: readonly StorageHealthCondition[] | undefined
  readonly name: string
}

export type StorageHealthCondition = {
  readonly accessMode?: 'ReadOnlyMany' | 'ReadWriteMany' | 'ReadWriteOnce' | 'ReadWriteOncePod' | undefined
  readonly lastTransitionTime?: string | undefined
  readonly message?: string | undefined
  readonly reason: string
  readonly status: 'StorageDegraded' | 'StorageUnreachable'
  readonly volumeMode?: 'Block' | 'Filesystem' | undefined
}

export type TokenRequest = {
  readonly audience: string
  readonly expirationSeconds?: number | undefined
}

export type VolumeAttachment = {
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata: ObjectMeta
  readonly spec: VolumeAttachmentSpec
  readonly status?: VolumeAttachmentStatus | undefined
}

export type VolumeAttachmentSource = {
  readonly inlineVolumeSpec?: PersistentVolumeSpec | undefined
  readonly persistentVolumeName?: string | undefined
}

export type VolumeAttachmentSpec = {
  readonly attacher: string
  readonly nodeName: string
  readonly source: VolumeAttachmentSource
}

export type VolumeAttachmentStatus = {
  readonly attachError?: VolumeError | undefined
  readonly attached: boolean
  readonly attachmentMetadata?: Readonly<Record<string, string>> | undefined
  readonly detachError?: VolumeError | undefined
}

export type VolumeAttributesClass = {
  readonly apiVersion?: string | undefined
  readonly driverName: string
  readonly kind?: string | undefined
  readonly metadata: ObjectMeta
  readonly parameters?: Readonly<Record<string, string>> | undefined
}

export type VolumeError = {
  readonly errorCode?: number | undefined
  readonly message?: string | undefined
  readonly time?: string | undefined
}

export type VolumeNodeResources = {
  readonly count?: number | undefined
}

// Written by scripts/gen-api-types.mjs from api-facts.json; the notation is explained in openapi.ts.
import type { TypeTable } from '#workers/apimachinery/schema.ts'

export const storageCsiNodeTypes: TypeTable = {
  'storage.v1.CSINode': {
    kind: 's',
    apiVersion: 's',
    metadata: 'meta.v1.ObjectMeta|w|G=ObjectMeta',
    spec: 'storage.v1.CSINodeSpec|R|w',
    status: 'storage.v1.CSINodeStatus|w',
  },
  'storage.v1.CSINodeDriver': {
    name: 's|R|w',
    nodeID: 's|R|w',
    topologyKeys: '[s|w',
    allocatable: 'storage.v1.VolumeNodeResources|p',
  },
  'storage.v1.CSINodeSpec': { drivers: '[storage.v1.CSINodeDriver|m=name|k=name=|R|w' },
  'storage.v1.CSINodeStatus': { storageHealth: '[storage.v1.StorageHealth|m=name|k=name=' },
  'storage.v1.StorageHealth': { name: 's|R|w', healthConditions: '[storage.v1.StorageHealthCondition' },
  'storage.v1.StorageHealthCondition': {
    status: 's|e=StorageDegraded,StorageUnreachable|R|w|g=v1.StorageHealthStatusType',
    reason: 's|R|w',
    message: 's',
    accessMode: 's|e=ReadOnlyMany,ReadWriteMany,ReadWriteOnce,ReadWriteOncePod|p|g=v1.PersistentVolumeAccessMode',
    volumeMode: 's|e=Block,Filesystem|p|g=v1.PersistentVolumeMode',
    lastTransitionTime: 't|w',
  },
  'storage.v1.VolumeNodeResources': { count: 'i|p' },
}

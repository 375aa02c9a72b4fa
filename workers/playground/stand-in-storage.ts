// StorageClasses that stand in for those of the user's cluster. Only a class that is known to be local pins its pods.
import type { StorageClass } from '../apis/storage/types.ts'
import { standInParameter } from '../protocols/csi.ts'
import { standInLabel } from './stand-in-label.ts'

/** A `disk` attaches to one node at a time, unless its claim asks for ReadWriteMany. A `shared` volume attaches to any number. */
type StorageType = 'disk' | 'shared' | 'local'

type ClassOptions = {
  /** Default: inferred from `provisioner`, or else from the name. */
  readonly type?: StorageType | undefined
  /** That of the real class. */
  readonly provisioner?: string | undefined
  readonly isDefault?: boolean | undefined
}

/** Every class but a local one needs this driver. The command is safe to repeat. */
export const installStorageDriver = 'kubectl apply -f https://csi.example.com/stand-in.yaml'

export function storageTypeOf(nameOrProvisioner: string): StorageType {
  if (/\b([en]fs|smb|cifs|fsx|cephfs|glusterfs|azurefile|file|filestore|rwx)\b/.test(nameOrProvisioner)) return 'shared'
  return /\b(local(pv)?|host-?path|(topo)?lvm)\b/.test(nameOrProvisioner) ? 'local' : 'disk'
}

/** The manifest of the class. */
export function standInStorageClass(
  name: string,
  { provisioner, type = storageTypeOf(provisioner ?? name), isDefault }: ClassOptions = {},
): StorageClass {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name,
      labels: { [standInLabel]: 'true' },
      ...(isDefault && { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } }),
    },
    volumeBindingMode: 'WaitForFirstConsumer',
    ...(type === 'local'
      ? { provisioner: 'rancher.io/local-path' }
      : { provisioner: 'disk.csi.example.com', parameters: { [standInParameter]: type }, allowVolumeExpansion: true }),
  }
}

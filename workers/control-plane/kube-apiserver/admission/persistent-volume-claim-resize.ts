// Allows a claim to grow only if its StorageClass allows volume expansion. Like
// plugin/pkg/admission/storage/persistentvolume/resize.
import { parseQuantity } from '#workers/apimachinery/quantity.ts'
import { forbiddenStatus } from '#workers/apimachinery/status-error.ts'
import type { PersistentVolumeClaim } from '#workers/apis/core/types.ts'
import { reject } from '../status-error.ts'
import type { AdmissionPlugin } from './admission.ts'

export const plugin: Omit<AdmissionPlugin, 'name'> = {
  validate: ({ kind, operation, subresource, object, old, name }, lookup) => {
    if (kind.group !== '' || kind.plural !== 'persistentvolumeclaims') return
    if (operation !== 'UPDATE' || subresource !== '' || !object || !old) return
    const [claim, before] = [object as PersistentVolumeClaim, old as PersistentVolumeClaim]
    if (storageOf(claim) <= storageOf(before)) return
    if (before.status?.phase !== 'Bound')
      reject(forbiddenStatus(kind, name, 'Only bound persistent volume claims can be expanded'))
    const className =
      before.metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? before.spec?.storageClassName ?? ''
    const found = className === '' ? undefined : lookup.get('storageclasses', 'storage.k8s.io', '', className)
    if ((found as { readonly allowVolumeExpansion?: boolean } | undefined)?.allowVolumeExpansion === true) return
    const detail =
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
    reject(forbiddenStatus(kind, name, detail))
  },
}

function storageOf({ spec }: PersistentVolumeClaim): bigint {
  return parseQuantity(spec?.resources?.requests?.['storage'] ?? '')?.units ?? 0n
}

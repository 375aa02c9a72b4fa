// Adds the finalizers that keep claims, volumes and VolumeAttributesClasses while they are in use. Controllers remove
// them. Like plugin/pkg/admission/storage/storageobjectinuseprotection.
import type { AdmissionPlugin } from './admission.ts'

/** By group and plural. */
const finalizers: Readonly<Record<string, string>> = {
  '/persistentvolumeclaims': 'kubernetes.io/pvc-protection',
  '/persistentvolumes': 'kubernetes.io/pv-protection',
  'storage.k8s.io/volumeattributesclasses': 'kubernetes.io/vac-protection',
}

export const plugin: Omit<AdmissionPlugin, 'name'> = {
  admit: ({ kind, operation, subresource }, object) => {
    if (operation !== 'CREATE' || subresource !== '') return object
    const finalizer = finalizers[`${kind.group}/${kind.plural}`]
    const present = object.metadata.finalizers ?? []
    if (finalizer === undefined || present.includes(finalizer)) return object
    return { ...object, metadata: { ...object.metadata, finalizers: [...present, finalizer] } }
  },
}

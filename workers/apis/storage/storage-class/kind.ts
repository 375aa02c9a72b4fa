import { fillIn } from '#workers/apimachinery/share.ts'
import { ageColumn } from '../../columns.ts'
import { defineKind } from '../../define-kind.ts'
import type { StorageClass } from '../types.ts'
import { validateStorageClass, validateStorageClassUpdate } from './validation.ts'

/** A class of storage and its provisioner. */
export const storageClassKind = defineKind<StorageClass>({
  group: 'storage.k8s.io',
  kind: 'StorageClass',
  plural: 'storageclasses',
  shortNames: ['sc'],
  namespaced: false,
  defaults: (object) => fillIn(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  strategy: {
    validate: validateStorageClass,
    validateUpdate: (object, old) => [...validateStorageClass(object), ...validateStorageClassUpdate(object, old)],
  },
  columns: [
    {
      name: 'Name',
      type: 'string',
      format: 'name',
      cell: (object, _, listed = []) =>
        `${object.metadata.name}${object === effectiveDefault(listed) ? ' (default)' : ''}`,
    },
    { name: 'Provisioner', type: 'string', cell: ({ provisioner }) => provisioner },
    { name: 'ReclaimPolicy', type: 'string', cell: ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete' },
    { name: 'VolumeBindingMode', type: 'string', cell: ({ volumeBindingMode }) => volumeBindingMode ?? 'Immediate' },
    { name: 'AllowVolumeExpansion', type: 'string', cell: ({ allowVolumeExpansion }) => allowVolumeExpansion ?? false },
    ageColumn,
  ],
})

/** The newest default class; of equals, the first listed. As upstream, only a list marks it. */
function effectiveDefault(classes: readonly StorageClass[]): StorageClass | undefined {
  const createdMs = ({ metadata }: StorageClass): number => Date.parse(metadata.creationTimestamp ?? '')
  return classes.filter(isDefaultClass).sort((a, b) => createdMs(b) - createdMs(a))[0]
}

/** Like storageutil.IsDefaultAnnotation. */
function isDefaultClass({ metadata: { annotations } }: StorageClass): boolean {
  const name = 'kubernetes.io/is-default-class'
  return annotations?.[`storageclass.${name}`] === 'true' || annotations?.[`storageclass.beta.${name}`] === 'true'
}

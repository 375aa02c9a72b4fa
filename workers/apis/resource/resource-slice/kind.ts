import { deepEqualSpecs } from '#workers/apimachinery/deep-equal.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { fillIn, mapShared, withFields } from '#workers/apimachinery/share.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { validateImmutable, validateObjectMeta, validateObjectMetaUpdate } from '../../object-meta-validation.ts'
import { withGeneration } from '../../strategy.ts'
import type { ResourceSlice } from '../types.ts'
import { resourceResourceSliceTypes } from './types-table.ts'
import { validateSlice } from './validation.ts'

export const implementation = defineImplementation<ResourceSlice>({
  types: resourceResourceSliceTypes,
  defaults: (slice) => slice,
  strategy: {
    prepareForCreate: (slice) => withTaintTimes({ ...slice, metadata: { ...slice.metadata, generation: 1 } }),
    prepareForUpdate: (slice, old) => withGeneration(slice, old, !deepEqualSpecs(slice.spec, old.spec)),
    validate: ({ metadata, spec }) => [
      ...validateObjectMeta(metadata, false, nameIsDnsSubdomain),
      ...validateSlice(spec, 'spec'),
    ],
    validateUpdate: ({ metadata, spec }, old) => [
      ...validateObjectMetaUpdate(metadata, old.metadata),
      ...validateSlice(spec, 'spec'),
      ...validateImmutable(spec.driver, old.spec.driver, 'spec.driver'),
      ...validateImmutable(spec.pool.name, old.spec.pool.name, 'spec.pool.name'),
      ...validateImmutable(spec.nodeName, old.spec.nodeName, 'spec.nodeName'),
    ],
  },
  columns: [
    nameColumn,
    { name: 'Node', type: 'string', cell: ({ spec }) => spec.nodeName ?? '' },
    { name: 'Driver', type: 'string', cell: ({ spec }) => spec.driver },
    { name: 'Pool', type: 'string', cell: ({ spec }) => spec.pool.name },
    ageColumn,
  ],
  selectableFields: ({ spec }) => ({ 'spec.nodeName': spec?.nodeName ?? '', 'spec.driver': spec?.driver ?? '' }),
})

/** A taint's timeAdded defaults to the slice's creation time. Like SetDefaults_DeviceTaint. */
function withTaintTimes(slice: ResourceSlice): ResourceSlice {
  const { devices } = slice.spec
  const timeAdded = slice.metadata.creationTimestamp
  if (!devices?.some(({ taints }) => taints?.length)) return slice
  const timed = mapShared(devices, (device) =>
    device.taints
      ? withFields(device, { taints: mapShared(device.taints, (taint) => fillIn(taint, { timeAdded })) })
      : device,
  )
  return withFields(slice, { spec: withFields(slice.spec, { devices: timed }) })
}

// Written by scripts/gen-api-types.mjs from api-facts.json; the notation is explained in openapi.ts.
import type { TypeTable } from '#workers/apimachinery/schema.ts'

export const storageVolumeAttributesClassTypes: TypeTable = {
  'storage.v1.VolumeAttributesClass': {
    kind: 's',
    apiVersion: 's',
    metadata: 'meta.v1.ObjectMeta|w|G=ObjectMeta',
    driverName: 's|R|w',
    parameters: '{s',
  },
}

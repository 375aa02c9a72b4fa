// Written by scripts/gen-api-types.mjs from api-facts.json; the notation is explained in openapi.ts.
import type { TypeTable } from '#workers/apimachinery/schema.ts'

export const corePodTemplateTypes: TypeTable = {
  'core.v1.PodTemplate': {
    kind: 's',
    apiVersion: 's',
    metadata: 'meta.v1.ObjectMeta|w|G=ObjectMeta',
    template: 'core.v1.PodTemplateSpec|w',
  },
}

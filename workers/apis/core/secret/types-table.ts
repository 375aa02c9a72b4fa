// Written by scripts/gen-api-types.mjs from api-facts.json; the notation is explained in openapi.ts.
import type { TypeTable } from '#workers/apimachinery/schema.ts'

export const coreSecretTypes: TypeTable = {
  'core.v1.Secret': {
    kind: 's',
    apiVersion: 's',
    metadata: 'meta.v1.ObjectMeta|w|G=ObjectMeta',
    immutable: 'b|p',
    data: '{y',
    stringData: '{s',
    type: 's|g=v1.SecretType',
  },
}

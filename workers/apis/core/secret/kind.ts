import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { fillIn } from '#workers/apimachinery/share.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { validateObjectMeta } from '../../object-meta-validation.ts'
import type { Secret } from '../types.ts'
import { tlsProblem } from './tls-problem.ts'
import { coreSecretTypes } from './types-table.ts'
import { validateSecret, validateSecretUpdate } from './validation.ts'

export const implementation = defineImplementation<Secret>({
  types: coreSecretTypes,
  defaults: (secret) => fillIn(withStringData(secret), { type: 'Opaque' }),
  strategy: {
    validate: (secret) => [...validateObjectMeta(secret.metadata, true, nameIsDnsSubdomain), ...validateSecret(secret)],
    // An update without a type keeps the stored type. Like secret.strategy PrepareForUpdate.
    prepareForUpdate: (secret, old) => fillIn(secret, { type: old.type }),
    validateUpdate: validateSecretUpdate,
    warnings: tlsWarnings,
  },
  columns: [
    nameColumn,
    { name: 'Type', type: 'string', cell: ({ type }) => type ?? '' },
    { name: 'Data', type: 'string', cell: ({ data }) => Object.keys(data ?? {}).length },
    ageColumn,
  ],
  selectableFields: ({ type }) => ({ type: type ?? '' }),
})

function tlsWarnings({ type, data = {} }: Secret): string[] {
  if (type !== 'kubernetes.io/tls') return []
  const textOf = (key: string) => decodeBase64(data[key] ?? '') ?? ''
  const problem = tlsProblem(textOf('tls.crt'), textOf('tls.key'))
  return problem === undefined ? [] : [problem]
}

/** stringData is write-only, and is merged into data. */
function withStringData(secret: Secret): Secret {
  const { stringData, ...rest } = secret
  if (stringData === undefined) return secret
  const encoded = Object.entries(stringData).map(([key, value]) => [key, encodeBase64(value)] as const)
  return { ...rest, data: Object.fromEntries([...Object.entries(rest.data ?? {}), ...encoded]) }
}

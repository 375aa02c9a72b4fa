import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineKind } from '../../define-kind.ts'
import { validateObjectMeta, validateObjectMetaUpdate } from '../../object-meta-validation.ts'
import type { ServiceAccount } from '../types.ts'

/** The identity with which a pod authenticates to the API server. */
export const serviceAccountKind = defineKind<ServiceAccount>({
  group: '',
  kind: 'ServiceAccount',
  plural: 'serviceaccounts',
  shortNames: ['sa'],
  namespaced: true,
  defaults: (account) => account,
  strategy: {
    prepareForCreate: withSecretNames,
    prepareForUpdate: withSecretNames,
    validate,
    validateUpdate: (account, old) => [
      ...validateObjectMetaUpdate(account.metadata, old.metadata),
      ...validate(account),
    ],
  },
  columns: [nameColumn, ageColumn],
})

function validate({ metadata }: ServiceAccount): FieldError[] {
  return validateObjectMeta(metadata, true, nameIsDnsSubdomain)
}

/** Keeps only the name of each secret reference. Like cleanSecretReferences. */
function withSecretNames(account: ServiceAccount): ServiceAccount {
  if (!account.secrets) return account
  return { ...account, secrets: account.secrets.map(({ name }) => (name ? { name } : {})) }
}

// Like ValidateSecret and ValidateSecretUpdate in pkg/apis/core/validation.

import { decodeBase64 } from '#workers/apimachinery/base64.ts'
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { forbidden, invalid, required, tooLong } from '#workers/apimachinery/field-error.ts'
import { jsonFindings } from '#workers/apimachinery/json-findings.ts'
import { jsonTypeOf } from '#workers/apimachinery/json-type.ts'
import { configMapKeyErrors, nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { base64Length } from '../../base64.ts'
import { validateImmutable, validateWholeMetaUpdate } from '../../object-meta-validation.ts'
import type { Secret } from '../types.ts'

const maxBytes = 1024 * 1024

export function validateSecret(secret: Secret): FieldError[] {
  const errors: FieldError[] = []
  let bytes = 0
  for (const [key, value] of Object.entries(secret.data ?? {})) {
    for (const text of configMapKeyErrors(key)) errors.push(invalid(`data[${key}]`, key, text))
    bytes += base64Length(value)
  }
  if (bytes > maxBytes) errors.push(tooLong('data', maxBytes))
  return [...errors, ...validateType(secret)]
}

function validateType(secret: Secret): FieldError[] {
  const has = (key: string) => secret.data !== undefined && Object.hasOwn(secret.data, key)
  const need = (key: string) => (has(key) ? [] : [required(`data[${key}]`)])
  switch (secret.type) {
    case 'kubernetes.io/service-account-token':
      return secret.metadata.annotations?.['kubernetes.io/service-account.name']
        ? []
        : [required('metadata.annotations[kubernetes.io/service-account.name]')]
    case 'kubernetes.io/dockercfg':
      return dockerConfigErrors(secret, '.dockercfg')
    case 'kubernetes.io/dockerconfigjson':
      return dockerConfigErrors(secret, '.dockerconfigjson')
    case 'kubernetes.io/basic-auth':
      if (has('username') || has('password')) return []
      return [required('data[username]'), required('data[password]')]
    case 'kubernetes.io/ssh-auth':
      return secret.data?.['ssh-privatekey'] ? [] : [required('data[ssh-privatekey]')]
    case 'kubernetes.io/tls':
      return [...need('tls.crt'), ...need('tls.key')]
    default:
      return []
  }
}

/** The value itself is not shown. */
function dockerConfigErrors(secret: Secret, key: string): FieldError[] {
  const value = secret.data !== undefined && Object.hasOwn(secret.data, key) ? secret.data[key] : undefined
  if (value === undefined) return [required(`data[${key}]`)]
  const text = decodeBase64(value) ?? ''
  const error = jsonFindings(text).error ?? mapError(JSON.parse(text))
  return error === undefined ? [] : [invalid(`data[${key}]`, '<secret contents redacted>', error)]
}

function mapError(value: unknown): string | undefined {
  if (typeof value === 'object' && !Array.isArray(value)) return undefined
  return `json: cannot unmarshal ${jsonTypeOf(value)} into Go value of type map[string]interface {}`
}

export function validateSecretUpdate(secret: Secret, old: Secret): FieldError[] {
  const errors = validateWholeMetaUpdate(secret.metadata, old.metadata, true, nameIsDnsSubdomain)
  errors.push(...validateImmutable(secret.type, old.type, 'type'))
  if (old.immutable) {
    const frozen = 'field is immutable when `immutable` is set'
    if (!secret.immutable) errors.push(forbidden('immutable', frozen))
    if (!deepEqual(secret.data, old.data)) errors.push(forbidden('data', frozen))
  }
  return [...errors, ...validateSecret(secret)]
}

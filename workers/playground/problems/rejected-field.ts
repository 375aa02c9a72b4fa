// Reads the field at fault from the API server's error, which kubectl passes on only as text.
import { jsonTypeOf } from '../../apimachinery/json-type.ts'
import { isObject } from '../../apimachinery/json-value.ts'
import { invalidBase64Field } from '../../clients/kubectl/resource/manifest-reader.ts'
import type { RejectedFault } from './causes/documents.ts'

/** etcd's default for --max-request-bytes. */
const maxObjectBytes = 1.5 * 2 ** 20

export function rejectedField(
  message: string,
  document: unknown,
): { readonly fault: RejectedFault; readonly field: string } {
  // The error of a rejected patch escapes its quotes.
  const unknown = /unknown field \\?"([^"\\]+)/.exec(message)?.[1]
  if (unknown) return { fault: 'unknown', field: unknown }
  const [, found, path, type] =
    /cannot unmarshal (\w+).*? into Go struct field \w*\.(\S+) of type (\S+)/.exec(message) ?? []
  if (found && path) {
    const isUnquoted = type === 'string' && (found === 'number' || found === 'bool')
    return {
      fault: isUnquoted ? 'unquoted' : 'other',
      field: withIndexes(document, path.split('.'), found)?.slice(1) ?? path,
    }
  }
  const encoded = invalidBase64Field(message, document)
  if (encoded) return { fault: 'base64', field: encoded }
  const unset = /(apiVersion|kind) not set/.exec(message)?.[1]
  if (unset || message.includes('name may not be empty')) return { fault: 'required', field: unset ?? 'metadata.name' }
  const [, field = '', detail = ''] = /is invalid:[\s*[]*(?!patch:)([a-z][^\s:]*): (.*)/.exec(message) ?? []
  if (/etcdserver: request is too large|Request entity too large: limit/.test(message))
    return { fault: 'too-large-to-store', field: '' }
  // Server-side apply needs no annotation, but helps only with an object that etcd can store.
  if (message.includes('metadata.annotations: Too long'))
    return { fault: JSON.stringify(document).length > maxObjectBytes ? 'too-large-to-store' : 'too-large', field: '' }
  if (detail.includes('does not match template')) return { fault: 'selector', field }
  if (/is immutable|may not change/.test(detail)) return { fault: 'immutable', field }
  return { fault: /^Required value(,|$)/.test(detail) ? 'required' : 'other', field }
}

export function hasRejectedField(message: string, document: unknown): boolean {
  const { fault, field } = rejectedField(message, document)
  const value = field
    .split(/[.[\]]+/)
    .filter(Boolean)
    .reduce<unknown>(
      (parent, key) => (Array.isArray(parent) ? parent[Number(key)] : isObject(parent) ? parent[key] : undefined),
      document,
    )
  if (field === '' || value === undefined) return false
  return fault === 'unknown' || fault === 'base64' || message.includes(`cannot unmarshal ${jsonTypeOf(value)}`)
}

/** Go leaves out list indexes and map keys: `env.value` becomes `.env[2].value`, where the value is of the type `found`. */
function withIndexes(value: unknown, path: readonly string[], found: string): string | undefined {
  if (path.length === 0 && jsonTypeOf(value) === found) return ''
  if (typeof value !== 'object' || value === null) return undefined
  const isList = Array.isArray(value)
  for (const [key, child] of Object.entries(value)) {
    if (!isList && path.length > 0 && key !== path[0]) continue
    const rest = withIndexes(child, isList ? path : path.slice(1), found)
    if (rest !== undefined) return (isList ? `[${key}]` : `.${key}`) + rest
  }
  return undefined
}

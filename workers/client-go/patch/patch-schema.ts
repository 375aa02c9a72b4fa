// Looks up the patch strategy and merge key of a field in the OpenAPI schema, for strategic merge patches.
import { completeOpenapi } from '../../apis/complete-openapi.ts'

/** A schema type. Undefined where the schema has no fields, as in free-form objects and maps. */
export type PatchType = Readonly<Record<string, string>> | undefined

export type FieldSchema = {
  /** The type of the field, or of its items if it is a list. */
  readonly type: PatchType
  /** Whether a list is merged; by `mergeKey`, or as a set of scalars when that is ''. */
  readonly merge: boolean
  readonly mergeKey: string
  readonly retainKeys: boolean
  /** Whether a struct is replaced instead of merged. */
  readonly replace: boolean
}

const unknown: FieldSchema = { type: undefined, merge: false, mergeKey: '', retainKeys: false, replace: false }

/** Returns undefined for a kind without a schema, which needs a JSON merge patch instead. */
export function patchTypeOf(apiVersion: string, kind: string): PatchType {
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['core', apiVersion]
  return typeNamed(`${(group ?? '').split('.')[0]}.${version}.${kind}`)
}

export function fieldSchema(type: PatchType, field: string): FieldSchema {
  if (!type || !Object.hasOwn(type, field)) return unknown
  const [name = '', ...marks] = (type[field] ?? '').split('|')
  const merge = marks.find((mark) => mark.startsWith('m='))
  return {
    type: typeNamed(name.replace(/^[[{]/, '')),
    merge: merge !== undefined,
    mergeKey: merge?.slice(2) ?? '',
    retainKeys: marks.includes('r'),
    replace: marks.includes('replace'),
  }
}

function typeNamed(name: string): PatchType {
  return Object.hasOwn(completeOpenapi, name) ? completeOpenapi[name] : undefined
}

// The API server's internal form of objects. Some error messages print it, with Go's field names and all unset fields. Like
// pkg/apis/*/types.go.
import type { FieldSchema } from '../apimachinery/schema.ts'
import { typeSchema } from '../apimachinery/schema.ts'
import { openapi } from './openapi.ts'
import { zeroScalar } from './zero-value.ts'

type Plain = Readonly<Record<string, unknown>>

/** Converts an API struct to its internal form. `order` lists the internal fields if they differ from the API's. */
export function internalObject(type: string, object: object, order?: readonly string[]): Plain {
  const value = object as Plain
  const schema = typeSchema(openapi, type)
  if (schema === undefined) return value
  const names = order ?? [...schema.fields.keys()]
  return Object.fromEntries(
    names.flatMap((name) => {
      const field = schema.fields.get(name)
      return field === undefined ? [] : [[field.goName, internalValue(field, value[name])]]
    }),
  )
}

function internalValue(field: FieldSchema, value: unknown): unknown {
  if (value === undefined || value === null) return emptyValue(field)
  // meta/v1 types have no separate internal form.
  if (!field.isStruct || field.type.startsWith('meta.')) return sorted(value)
  if (field.container === 'list') return (value as readonly Plain[]).map((one) => internalObject(field.type, one))
  return internalObject(field.type, value as Plain)
}

function emptyValue(field: FieldSchema): unknown {
  if (field.isPointer || field.container !== 'one') return null
  if (field.isStruct) return field.type.startsWith('meta.') ? {} : internalObject(field.type, {})
  const zero = zeroScalar(field.type)
  return zero === undefined ? (otherZeros[field.type] ?? '') : zero
}

/** The zero values of Quantity and IntOrString, which the API omits and the internal form prints. */
const otherZeros: Readonly<Record<string, unknown>> = { q: '0', x: 0 }

/** Go encodes maps with sorted keys. */
export function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}

// Go's JSON encoding of zero values, as used in watch bookmarks.
import { type FieldSchema, typeSchema } from '../apimachinery/schema.ts'
import { openapi } from './openapi.ts'

const known = new WeakMap<object, Readonly<Record<string, unknown>>>()

/** For `core.v1.Pod`, this is `{ metadata: {}, spec: { containers: null }, status: {} }`. */
export function zeroValue(type: string): Readonly<Record<string, unknown>> {
  const schema = typeSchema(openapi, type)
  if (!schema) return {}
  const kept = known.get(schema)
  if (kept) return kept
  const written = [...schema.fields.values()].filter(({ isAlwaysWritten }) => isAlwaysWritten)
  const zero = Object.fromEntries(written.map((field) => [field.name, zeroField(field)]))
  known.set(schema, zero)
  return zero
}

function zeroField(field: FieldSchema): unknown {
  if (field.isPointer || field.container !== 'one') return null
  return field.isStruct ? zeroValue(field.type) : zeroScalar(field.type)
}

/** `type` is a scalar's letter in the type table. */
export function zeroScalar(type: string): unknown {
  switch (type) {
    case 's':
      return ''
    case 'i':
    case 'l':
    case 'd':
      return 0
    case 'b':
      return false
    case 't':
    case 'T':
      return null
    default:
      return undefined
  }
}

// What Go writes of a value in which nothing is set: a bookmark of a watch shows such an object.
import { type FieldSchema, typeSchema } from '../apimachinery/schema.ts'
import { openapi } from './openapi.ts'

const known = new WeakMap<object, Readonly<Record<string, unknown>>>()

/** `{ metadata: {}, spec: { containers: null }, status: {} }` of `core.v1.Pod`. */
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

/** By the letter that the table of types has for a scalar. */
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

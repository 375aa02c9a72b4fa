// The errors of the unstructured converter, which turns the result of a strategic merge patch into Go structs without JSON. Like
// apimachinery/pkg/runtime/converter.go.

export type Shape = 'list' | 'map' | 'struct' | 'scalar'

/** `cannot restore slice from string`. */
export function conversionError(value: unknown, shape: Shape, goType: string): string {
  const kind = kindOf(value)
  if (shape === 'list') return `cannot restore slice from ${kind}`
  if (shape === 'map') return `cannot restore map from ${kind}`
  if (shape === 'struct') return `cannot restore struct from: ${kind}`
  const plain = goType.includes('.') ? 'string' : goType
  // Go considers an integer convertible to a string, so that case has a different message.
  const couldBecome = plain === 'string' ? kind === 'int64' : plain !== 'bool' && typeof value === 'number'
  return couldBecome ? `cannot convert ${kind} to ${goType}` : `unrecognized type: ${plain}`
}

function kindOf(value: unknown): string {
  if (Array.isArray(value)) return 'slice'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64'
  return typeof value === 'boolean' ? 'bool' : typeof value === 'string' ? 'string' : 'map'
}

// Semantic equality of API values. Like equality.Semantic.DeepEqual: an absent field, an empty list and an empty map are equal
// within an object, and quantities are compared by value if the caller requests it.
//
// The loops use `Object.keys`: V8 14 deoptimizes a hot `for (const key in one) one[key]` again and again if `one` has many shapes.

/** Identical references are equal: objects are shared and immutable, so most comparisons return immediately. */
export function deepEqual(a: unknown, b: unknown): boolean {
  return isEqual(a, b, isEmpty)
}

/**
 * The same for decoded objects, where `affinity: {}` differs from no affinity because it is a pointer in Go. Decoding removes
 * empty maps.
 */
export function deepEqualSpecs(a: unknown, b: unknown): boolean {
  return isEqual(a, b, isNothing)
}

type IsEmpty = (value: unknown, key?: string) => boolean

function isEqual(a: unknown, b: unknown, isEmpty: IsEmpty, key?: string): boolean {
  if (a === b) return true
  if (isEmpty(a, key) && isEmpty(b, key)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!isEqual(a[i], b[i], isEmpty)) return false
    return true
  }
  if (Array.isArray(b)) return false
  const left = a as Readonly<Record<string, unknown>>
  const right = b as Readonly<Record<string, unknown>>
  for (const key of Object.keys(left)) {
    const value = left[key]
    const other = Object.hasOwn(right, key) ? right[key] : undefined
    if (value !== other && !isEqual(value, other, isEmpty, key)) return false
  }
  for (const key of Object.keys(right)) if (!Object.hasOwn(left, key) && !isEmpty(right[key], key)) return false
  return true
}

/** Absent, an empty list or an empty map: upstream's semantic equality does not distinguish them. */
function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null) return true
  if (typeof value !== 'object') return false
  if (Array.isArray(value)) return value.length === 0
  for (const _ in value) return false
  return true
}

/** Non-pointer Go fields are always present, whether or not they were sent. */
const heldByValue: ReadonlySet<string> = new Set(['metadata', 'resources', 'status', 'strategy', 'updateStrategy'])

function isNothing(value: unknown, key = ''): boolean {
  const isStruct = typeof value === 'object' && value !== null && !Array.isArray(value)
  return isStruct && !heldByValue.has(key) ? false : isEmpty(value)
}

/** Strict equality of JSON values: an empty list differs from a missing one. Undefined counts as absent. */
export function sameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.every((value, i) => sameJson(value, b[i]))
  }
  if (Array.isArray(b)) return false
  const left = a as Readonly<Record<string, unknown>>
  const right = b as Readonly<Record<string, unknown>>
  for (const key of Object.keys(left)) {
    if (!sameJson(left[key], Object.hasOwn(right, key) ? right[key] : undefined)) return false
  }
  for (const key of Object.keys(right)) if (!Object.hasOwn(left, key) && right[key] !== undefined) return false
  return true
}

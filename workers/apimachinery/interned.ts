// Thousands of pods and Events repeat the same small values. Interning keeps one copy of each.

const maxValues = 2000
const maxLength = 2000
const objects = new Map<string, unknown>()
const strings = new Map<string, unknown>()

/** An earlier value with the same JSON text, or else `value`. Only for plain JSON that is never modified. */
export function interned<T extends object | string>(value: T): T {
  const values = typeof value === 'string' ? strings : objects
  const key = typeof value === 'string' ? value : JSON.stringify(value)
  if (key.length > maxLength) return value
  const known = values.get(key)
  if (known !== undefined) return known as T
  if (values.size >= maxValues) values.clear()
  values.set(key, value)
  return value
}

const known = new WeakMap<object, number>()

/** About how many bytes immutable data takes in storage. */
export function sizeOf(value: object | undefined): number {
  if (!value) return 0
  const size = known.get(value) ?? measure(value)
  known.set(value, size)
  return size
}

function measure(value: unknown): number {
  if (typeof value === 'string') return value.length
  if (typeof value !== 'object' || value === null) return 0
  return Object.values(value).reduce((sum: number, part) => sum + 8 + measure(part), 0)
}

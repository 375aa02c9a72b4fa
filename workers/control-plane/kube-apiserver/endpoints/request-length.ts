// Estimates the length of a request body, which travels as a value and not as text.
import { ListCache } from '#workers/apimachinery/list-diff.ts'

/** The JSON overhead per value: two quotes and a comma. */
const marks = 3
/** Deeper values count as long, which bounds the recursion. */
const maxDepth = 200

const listLengths = new ListCache<number>()

/** Whether the estimated JSON length of a value exceeds `most` characters. */
export function isLongerThan(most: number, value: unknown): boolean {
  return lengthOf(value, most, 0) > most
}

/** Exact up to `limit`; above it, counting stops. */
function lengthOf(value: unknown, limit: number, depth: number): number {
  if (typeof value === 'string') return marks + value.length
  if (typeof value !== 'object' || value === null) return marks
  if (depth > maxDepth) return Number.POSITIVE_INFINITY
  if (Array.isArray(value)) return listLength(value, limit, depth + 1)
  let length = marks
  for (const key in value) {
    length += key.length + marks + lengthOf((value as Record<string, unknown>)[key], limit - length, depth + 1)
    if (length > limit) break
  }
  return length
}

function listLength(list: readonly unknown[], limit: number, depth: number): number {
  const known = listLengths.get(list)
  let length = known?.value ?? marks
  if (known) for (const element of known.removed) length -= lengthOf(element, known.value, 0)
  const count = (known?.added ?? list).length
  for (let i = 0; i < count && length <= limit; i++)
    length += lengthOf(list[known?.added[i] ?? i], limit - length, depth)
  if (length <= limit) listLengths.set(list, length)
  return length
}

// Whether two new objects set the same fields, regardless of their values, so that one result serves both.

import { sameJson } from '../deep-equal.ts'
import { isObject } from '../json-value.ts'

/** False if a full comparison is needed. */
export function isMadeAlike(one: unknown, other: unknown): boolean {
  if (one === other) return true
  // The elements of some lists are also fields, and the zero value of an unset field may be serialized too.
  if (!isObject(one) || !isObject(other)) return isFilled(one) ? isFilled(other) : sameJson(one, other)
  // Not `for...in`: see deep-equal.ts.
  const keys = Object.keys(one)
  for (const key of keys) if (!Object.hasOwn(other, key) || !isMadeAlike(one[key], other[key])) return false
  return keys.length === Object.keys(other).length
}

function isFilled(value: unknown): boolean {
  return typeof value !== 'object' && Boolean(value)
}

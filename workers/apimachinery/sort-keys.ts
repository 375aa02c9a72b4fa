// Orders the keys of maps as Go writes them.
import { byBytes, isObject } from './json-value.ts'

export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys)
  if (!isObject(value)) return value
  const copy: Record<string, unknown> = Object.create(null)
  for (const key of Object.keys(value).sort(byBytes)) copy[key] = sortKeys(value[key])
  return copy
}

// Updates JSON values without mutating them.
import { at, isObject, type JsonObject } from './json-value.ts'

/** A copy of `value` with `leaf` at `path`; undefined removes it. Missing intermediate objects are created. An index must exist. */
export function withAt(value: unknown, path: readonly (string | number)[], leaf: unknown): JsonObject {
  const object = isObject(value) ? value : {}
  const [key, ...rest] = path
  if (key === undefined) return object
  const next =
    rest.length === 0
      ? leaf
      : withAt(at(Array.isArray(value) && typeof key === 'number' ? value : object, key), rest, leaf)
  if (Array.isArray(value) && typeof key === 'number') return value.with(key, next) as unknown as JsonObject
  const { [key]: _, ...others } = object
  return next === undefined ? others : { ...object, [key]: next }
}

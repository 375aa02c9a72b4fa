// Caches successful validation. Parts of objects are immutable and shared by reference, so a valid part stays valid.
import type { FieldError } from '../apimachinery/field-error.ts'

/** Wraps a validator to skip parts that it has already accepted. */
export function validateOnce<T extends object>(
  validate: (part: T, path: string) => FieldError[],
): (part: T | undefined, path: string) => FieldError[] {
  const valid = new WeakSet<T>()
  return (part, path) => {
    if (part === undefined || valid.has(part)) return []
    const errors = validate(part, path)
    if (errors.length === 0) valid.add(part)
    return errors
  }
}

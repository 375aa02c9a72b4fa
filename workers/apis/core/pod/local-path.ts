// Validates a relative path.
import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'

/** The path must be relative and must not leave the volume. Like validateLocalDescendingPath. */
export function validateLocalPath(path: string | undefined, at: string): FieldError[] {
  const errors = path?.startsWith('/') ? [invalid(at, path, 'must be a relative path')] : []
  return [...errors, ...validateNoBacksteps(path ?? '', at)]
}

export function validateNoBacksteps(path: string, at: string): FieldError[] {
  return path.split('/').includes('..') ? [invalid(at, path, "must not contain '..'")] : []
}

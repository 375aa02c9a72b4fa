import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'
import { portNameErrors, portNumberErrors } from '#workers/apimachinery/name-validation.ts'

/** A number, or the name of one of the container's ports. Like ValidatePortNumOrName. */
export function validatePort(port: number | string | undefined, path: string): FieldError[] {
  const errors = typeof port === 'string' ? portNameErrors(port) : portNumberErrors(port ?? 0)
  return errors.map((text) => invalid(path, port ?? 0, text))
}

import { type FieldError, invalid } from '../../apimachinery/field-error.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { internalObject } from '../internal-json.ts'

/** The specs of mandatory objects are immutable. */
export function fixedSpec(
  type: string,
  { metadata, spec }: KubeObject & { readonly spec: object },
  but = '',
): FieldError {
  return invalid('spec', internalObject(type, spec), `spec of '${metadata.name}'${but} must equal the fixed value`)
}

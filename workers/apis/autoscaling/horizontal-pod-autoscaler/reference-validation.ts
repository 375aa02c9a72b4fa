// Validates an autoscaler's object references. Like pkg/apis/autoscaling/validation.
import { type FieldError, invalid, required } from '#workers/apimachinery/field-error.ts'
import { nameIsPathSegment } from '#workers/apimachinery/name-validation.ts'
import type { CrossVersionObjectReference } from '../v2-types.ts'

/** Like ValidateCrossVersionObjectReference. */
export function validateReference(reference: CrossVersionObjectReference, path: string): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['kind', 'name'] as const) {
    const value = reference[name]
    if (!value) errors.push(required(`${path}.${name}`))
    else errors.push(...nameIsPathSegment(value, false).map((text) => invalid(`${path}.${name}`, value, text)))
  }
  const { apiVersion = '' } = reference
  if (apiVersion.split('/').length > 2) {
    errors.push(invalid(`${path}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  }
  return errors
}

/** Validates the scale target. In the core group, only ReplicationControllers can be scaled. */
export function validateScaleTarget(reference: CrossVersionObjectReference, path: string): FieldError[] {
  const errors = validateReference(reference, path)
  const { apiVersion = '', kind } = reference
  const [group = '', ...versions] = apiVersion.split('/')
  const hasGroup = versions.length > 0 && group !== ''
  if (hasGroup || kind === 'ReplicationController') return errors
  return [...errors, invalid(`${path}.apiVersion`, apiVersion, 'apiVersion must specify API group')]
}

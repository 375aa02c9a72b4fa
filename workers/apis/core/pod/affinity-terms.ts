// What node affinity and pod affinity terms share.
import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'

export const requiredTerms = 'requiredDuringSchedulingIgnoredDuringExecution'
export const preferredTerms = 'preferredDuringSchedulingIgnoredDuringExecution'

export function validateWeight(weight: number, path: string): FieldError[] {
  return weight <= 0 || weight > 100 ? [invalid(path, weight, 'must be in the range 1-100')] : []
}

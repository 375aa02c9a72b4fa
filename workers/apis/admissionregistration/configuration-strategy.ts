import { deepEqualSpecs } from '../../apimachinery/deep-equal.ts'
import type { FieldError } from '../../apimachinery/field-error.ts'
import { nameIsDnsSubdomain } from '../../apimachinery/name-validation.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Strategy } from '../define-kind.ts'
import { validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts'
import { withGeneration } from '../strategy.ts'

/** The strategy of a cluster-scoped kind without a status. Its generation counts the changes of `field`. */
export function configurationStrategy<T extends KubeObject>(
  field: keyof T,
  validate: (object: T) => readonly FieldError[],
): Strategy<T> {
  return {
    prepareForCreate: (object) => ({ ...object, metadata: { ...object.metadata, generation: 1 } }),
    prepareForUpdate: (object, old) => withGeneration(object, old, !deepEqualSpecs(object[field], old[field])),
    validate: (object) => [...validateObjectMeta(object.metadata, false, nameIsDnsSubdomain), ...validate(object)],
    validateUpdate: (object, old) => [...validateObjectMetaUpdate(object.metadata, old.metadata), ...validate(object)],
    allowUnconditionalUpdate: false,
  }
}

// Like ValidateStorageClass and ValidateStorageClassUpdate in pkg/apis/storage/validation.
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  repeats,
  required,
  tooLong,
} from '#workers/apimachinery/field-error.ts'
import { nameIsDnsSubdomain, qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'
import type { TopologySelectorTerm } from '../../core/types.ts'
import { validateImmutable, validateObjectMeta, validateObjectMetaUpdate } from '../../object-meta-validation.ts'
import type { StorageClass } from '../types.ts'

const reclaimPolicies = ['Delete', 'Retain']
const bindingModes = ['Immediate', 'WaitForFirstConsumer']
const maxParameters = 512
const maxParameterBytes = 256 * 1024

export function validateStorageClass(object: StorageClass): FieldError[] {
  const errors = validateObjectMeta(object.metadata, false, nameIsDnsSubdomain)
  errors.push(...validateProvisioner(object.provisioner, 'provisioner'))
  errors.push(...validateParameters(object.parameters ?? {}, 'parameters'))
  const policy: string = object.reclaimPolicy ?? ''
  if (policy !== '' && !reclaimPolicies.includes(policy)) {
    errors.push(notSupported('reclaimPolicy', policy, reclaimPolicies))
  }
  const mode: string | undefined = object.volumeBindingMode
  if (mode === undefined) errors.push(required('volumeBindingMode'))
  else if (!bindingModes.includes(mode)) errors.push(notSupported('volumeBindingMode', mode, bindingModes))
  return [...errors, ...validateTopologies(object.allowedTopologies ?? [], 'allowedTopologies')]
}

/** A provisioner or driver name is a qualified name, with an optional prefix. */
export function validateProvisioner(name: string, path: string): FieldError[] {
  if (!name) return [required(path)]
  return qualifiedNameErrors(name.toLowerCase()).map((text) => invalid(path, name.toLowerCase(), text))
}

/** Validates the parameters that are passed to the provisioner. */
export function validateParameters(parameters: Readonly<Record<string, string>>, path: string): FieldError[] {
  const entries = Object.entries(parameters)
  if (entries.length > maxParameters) return [tooLong(path, maxParameters)]
  const errors = entries.flatMap(([key]) => (key === '' ? [invalid(path, key, 'field can not be empty.')] : []))
  const bytes = entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0)
  return bytes > maxParameterBytes ? [...errors, tooLong(path, maxParameterBytes)] : errors
}

function validateTopologies(terms: readonly TopologySelectorTerm[], path: string): FieldError[] {
  const isRepeated = repeats(terms.map(valuesByKey))
  return terms.flatMap((term, i) => {
    const errors: FieldError[] = []
    const keys = new Set<string>()
    term.matchLabelExpressions?.forEach((expression, j) => {
      const { key } = expression
      // `values` may be missing, which is rejected below.
      const values = expression.values ?? []
      const at = `${path}[${i}].matchLabelExpressions[${j}]`
      if (values.length === 0) errors.push(required(`${at}.values`))
      const isRepeatedValue = repeats(values)
      values.forEach((value, k) => {
        if (isRepeatedValue[k]) errors.push(duplicate(`${at}.values[${k}]`, value))
      })
      errors.push(...qualifiedNameErrors(key).map((text) => invalid(`${at}.key`, key, text)))
      if (keys.has(key)) errors.push(duplicate(`${at}.key`, key))
      keys.add(key)
    })
    if (isRepeated[i]) {
      errors.push(duplicate(`${path}[${i}].matchLabelExpressions`, ''))
    }
    return errors
  })
}

/** A key that is equal for terms with the same keys and values, in any order. */
function valuesByKey(term: TopologySelectorTerm): string {
  const byKey = new Map((term.matchLabelExpressions ?? []).map(({ key, values }) => [key, [...(values ?? [])].sort()]))
  return JSON.stringify([...byKey].sort(([a], [b]) => (a < b ? -1 : 1)))
}

export function validateStorageClassUpdate(object: StorageClass, old: StorageClass): FieldError[] {
  const errors = validateObjectMetaUpdate(object.metadata, old.metadata)
  if (!deepEqual(object.parameters, old.parameters)) {
    errors.push(forbidden('parameters', 'updates to parameters are forbidden.'))
  }
  if (object.provisioner !== old.provisioner) {
    errors.push(forbidden('provisioner', 'updates to provisioner are forbidden.'))
  }
  if (object.reclaimPolicy !== old.reclaimPolicy) {
    errors.push(forbidden('reclaimPolicy', 'updates to reclaimPolicy are forbidden.'))
  }
  return [...errors, ...validateImmutable(object.volumeBindingMode, old.volumeBindingMode, 'volumeBindingMode')]
}

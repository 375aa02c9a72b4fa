// Validates a pod's scheduling constraints. Like validateAffinity and ValidateTolerations in pkg/apis/core/validation.
import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { forbidden, invalid, notSupported, required } from '#workers/apimachinery/field-error.ts'
import { labelValueErrors, nameIsDnsSubdomain, qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'
import type { Affinity, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm, Toleration } from '../types.ts'
import { preferredTerms, requiredTerms, validateWeight } from './affinity-terms.ts'
import { rareFieldRules } from './rare-fields.ts'

export function validateAffinity(affinity: Affinity, path: string): FieldError[] {
  const errors: FieldError[] = []
  const { nodeAffinity } = affinity
  if (nodeAffinity?.[requiredTerms]) {
    errors.push(...validateNodeSelector(nodeAffinity[requiredTerms], `${path}.nodeAffinity.${requiredTerms}`))
  }
  nodeAffinity?.[preferredTerms]?.forEach((term, i) => {
    const at = `${path}.nodeAffinity.${preferredTerms}[${i}]`
    errors.push(...validateWeight(term.weight, `${at}.weight`))
    errors.push(...validateNodeSelectorTerm(term.preference, true, `${at}.preference`))
  })
  return [...errors, ...(rareFieldRules()?.validatePodAffinities(affinity, path) ?? [])]
}

/** Validates a node selector, which needs at least one term. */
export function validateNodeSelector(selector: NodeSelector, path: string): FieldError[] {
  const terms = selector.nodeSelectorTerms ?? []
  const at = `${path}.nodeSelectorTerms`
  if (terms.length === 0) return [required(at, 'must have at least one node selector term')]
  return terms.flatMap((term, i) => validateNodeSelectorTerm(term, false, `${at}[${i}]`))
}

function validateNodeSelectorTerm(term: NodeSelectorTerm, anyValue: boolean, path: string): FieldError[] {
  const errors: FieldError[] = []
  term.matchExpressions?.forEach((requirement, i) => {
    errors.push(...validateExpression(requirement, anyValue, `${path}.matchExpressions[${i}]`))
  })
  term.matchFields?.forEach((requirement, i) => {
    errors.push(...validateField(requirement, `${path}.matchFields[${i}]`))
  })
  return errors
}

function validateExpression(requirement: NodeSelectorRequirement, anyValue: boolean, path: string): FieldError[] {
  const { key, operator, values = [] } = requirement
  const errors: FieldError[] = []
  switch (operator) {
    case 'In':
    case 'NotIn':
      if (values.length === 0) {
        errors.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"))
      }
      break
    case 'Exists':
    case 'DoesNotExist':
      if (values.length > 0) {
        errors.push(forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"))
      }
      break
    case 'Gt':
    case 'Lt':
      if (values.length !== 1) {
        errors.push(required(`${path}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"))
      }
      break
    default:
      errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'))
  }
  for (const text of qualifiedNameErrors(key)) errors.push(invalid(`${path}.key`, key, text))
  if (anyValue) return errors
  values.forEach((value, i) => {
    for (const text of labelValueErrors(value)) errors.push(invalid(`${path}.values[${i}]`, value, text))
  })
  return errors
}

function validateField(requirement: NodeSelectorRequirement, path: string): FieldError[] {
  const { key, operator, values = [] } = requirement
  const errors: FieldError[] = []
  if (operator !== 'In' && operator !== 'NotIn') {
    errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'))
  } else if (values.length !== 1) {
    const detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
    errors.push(required(`${path}.values`, detail))
  }
  if (key !== 'metadata.name') return [...errors, invalid(`${path}.key`, key, 'not a valid field selector key')]
  values.forEach((value, i) => {
    for (const text of nameIsDnsSubdomain(value, false)) errors.push(invalid(`${path}.values[${i}]`, value, text))
  })
  return errors
}

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

export function validateTolerations(tolerations: readonly Toleration[], path: string): FieldError[] {
  return tolerations.flatMap((toleration, i) => validateToleration(toleration, `${path}[${i}]`))
}

function validateToleration(toleration: Toleration, path: string): FieldError[] {
  const { key = '', operator = '' as const, value = '', effect = '' as const, tolerationSeconds } = toleration
  const errors = key === '' ? [] : qualifiedNameErrors(key).map((text) => invalid(`${path}.key`, key, text))
  if (key === '' && operator !== 'Exists') {
    const detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
    errors.push(invalid(`${path}.operator`, operator, detail))
  }
  if (tolerationSeconds !== undefined && effect !== 'NoExecute') {
    errors.push(invalid(`${path}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"))
  }
  if (operator === '' || operator === 'Equal') {
    const valueErrors = labelValueErrors(value)
    if (valueErrors.length > 0) errors.push(invalid(`${path}.operator`, value, valueErrors.join(';')))
  } else if (operator === 'Exists') {
    if (value !== '') errors.push(invalid(`${path}.operator`, value, "value must be empty when `operator` is 'Exists'"))
  } else {
    // Lt and Gt are behind a disabled feature gate, yet Kubernetes lists them when it rejects one of them.
    const gated = /^[LG]t$/.test(operator) ? ['Lt', 'Gt'] : []
    errors.push(notSupported(`${path}.operator`, operator, ['Equal', 'Exists', ...gated]))
  }
  if (effect !== '' && !effects.includes(effect)) errors.push(notSupported(`${path}.effect`, effect, effects))
  return errors
}

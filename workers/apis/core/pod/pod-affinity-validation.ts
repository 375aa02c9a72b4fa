// Validates pod affinity and anti-affinity. Like validatePodAffinity in pkg/apis/core/validation.
import { type FieldError, forbidden, invalid, required } from '#workers/apimachinery/field-error.ts'
import type { LabelSelector } from '#workers/apimachinery/meta-types.ts'
import { nameIsDnsLabel, qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'
import { validateLabelSelector } from '../../object-meta-validation.ts'
import type { Affinity, PodAffinityTerm, WeightedPodAffinityTerm } from '../types.ts'
import { preferredTerms, requiredTerms, validateWeight } from './affinity-terms.ts'

export function validatePodAffinities({ podAffinity, podAntiAffinity }: Affinity, path: string): FieldError[] {
  const errors: FieldError[] = []
  for (const [name, pods] of [
    ['podAffinity', podAffinity],
    ['podAntiAffinity', podAntiAffinity],
  ] as const) {
    pods?.[requiredTerms]?.forEach((term, i) => {
      errors.push(...validatePodAffinityTerm(term, `${path}.${name}.${requiredTerms}[${i}]`))
    })
    pods?.[preferredTerms]?.forEach((term: WeightedPodAffinityTerm, i: number) => {
      const at = `${path}.${name}.${preferredTerms}[${i}]`
      errors.push(...validateWeight(term.weight, `${at}.weight`))
      errors.push(...validatePodAffinityTerm(term.podAffinityTerm, `${at}.podAffinityTerm`))
    })
  }
  return errors
}

function validatePodAffinityTerm(term: PodAffinityTerm, path: string): FieldError[] {
  const errors = validateLabelSelector(term.labelSelector, `${path}.labelSelector`)
  errors.push(...validateLabelSelector(term.namespaceSelector, `${path}.namespaceSelector`))
  for (const name of term.namespaces ?? []) {
    for (const text of nameIsDnsLabel(name, false)) errors.push(invalid(`${path}.namespace`, name, text))
  }
  errors.push(...validateMatchLabelKeys(term, path))
  if (!term.topologyKey) errors.push(required(`${path}.topologyKey`, 'can not be empty'))
  for (const text of qualifiedNameErrors(term.topologyKey))
    errors.push(invalid(`${path}.topologyKey`, term.topologyKey, text))
  return errors
}

/** Like validateMatchLabelKeysAndMismatchLabelKeys. */
function validateMatchLabelKeys(term: PodAffinityTerm, path: string): FieldError[] {
  const errors: FieldError[] = []
  const { matchLabelKeys = [], mismatchLabelKeys = [], labelSelector } = term
  if (matchLabelKeys.length > 0 && !labelSelector) {
    errors.push(forbidden(`${path}.matchLabelKeys`, 'must not be specified when labelSelector is not set'))
  }
  if (mismatchLabelKeys.length > 0 && !labelSelector) {
    errors.push(forbidden(`${path}.mismatchLabelKeys`, 'must not be specified when labelSelector is not set'))
  }
  for (const [name, keys] of [
    ['matchLabelKeys', matchLabelKeys],
    ['mismatchLabelKeys', mismatchLabelKeys],
  ] as const) {
    keys.forEach((key, i) => {
      for (const text of qualifiedNameErrors(key)) errors.push(invalid(`${path}.${name}[${i}]`, key, text))
    })
  }
  errors.push(...validateOwnKeys(matchLabelKeys, labelSelector, path))
  matchLabelKeys.forEach((key, i) => {
    if (mismatchLabelKeys.includes(key)) {
      errors.push(invalid(`${path}.matchLabelKeys[${i}]`, key, 'exists in both matchLabelKeys and mismatchLabelKeys'))
    }
  })
  return errors
}

/** These keys have already been merged into the selector, so a second requirement for one is a conflict. */
export function validateOwnKeys(
  keys: readonly string[],
  selector: LabelSelector | undefined,
  path: string,
): FieldError[] {
  const seen = new Set(Object.keys(selector?.matchLabels ?? {}))
  return (selector?.matchExpressions ?? []).flatMap(({ key }) => {
    const isTwice = keys.includes(key) && seen.has(key)
    seen.add(key)
    return isTwice
      ? [invalid(`${path}[${keys.lastIndexOf(key)}]`, key, 'exists in both matchLabelKeys and labelSelector')]
      : []
  })
}

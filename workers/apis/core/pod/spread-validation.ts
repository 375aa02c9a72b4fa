// Validates topology spread constraints. Like validateTopologySpreadConstraints in pkg/apis/core/validation.
import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { duplicate, forbidden, invalid, notSupported, required } from '#workers/apimachinery/field-error.ts'
import { qualifiedNameErrors } from '#workers/apimachinery/name-validation.ts'
import { validateLabelSelector } from '../../object-meta-validation.ts'
import type { TopologySpreadConstraint } from '../types.ts'
import { validateOwnKeys } from './pod-affinity-validation.ts'

const whenUnsatisfiable = ['DoNotSchedule', 'ScheduleAnyway']

export function validateSpreadConstraints(
  constraints: readonly TopologySpreadConstraint[],
  path: string,
): FieldError[] {
  const errors: FieldError[] = []
  const pairOf = ({ topologyKey, whenUnsatisfiable: when }: TopologySpreadConstraint) =>
    `{${topologyKey}, ${when ?? ''}}`
  const lastOf = new Map(constraints.map((constraint, i) => [pairOf(constraint), i]))
  constraints.forEach((constraint, i) => {
    const at = `${path}[${i}]`
    const { maxSkew, topologyKey, minDomains } = constraint
    const when: string = constraint.whenUnsatisfiable ?? ''
    if (maxSkew <= 0) errors.push(invalid(`${at}.maxSkew`, maxSkew, 'must be greater than zero'))
    if (!topologyKey) errors.push(required(`${at}.topologyKey`, 'can not be empty'))
    if (!whenUnsatisfiable.includes(when)) errors.push(notSupported(`${at}.whenUnsatisfiable`, when, whenUnsatisfiable))
    const pair = pairOf(constraint)
    // Upstream reports a duplicate at its first occurrence.
    if (lastOf.get(pair) !== i) errors.push(duplicate(`${at}.{topologyKey, whenUnsatisfiable}`, pair))
    if (minDomains !== undefined) {
      if (minDomains <= 0) errors.push(invalid(`${at}.minDomains`, minDomains, 'must be greater than zero'))
      if (when !== 'DoNotSchedule') {
        const detail = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${when}`
        errors.push(invalid(`${at}.minDomains`, minDomains, detail))
      }
    }
    for (const name of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const) {
      const policy: string | undefined = constraint[name]
      if (policy !== undefined && policy !== 'Honor' && policy !== 'Ignore') {
        errors.push(notSupported(`${at}.${name}`, policy, ['Honor', 'Ignore']))
      }
    }
    errors.push(...validateSpreadLabelKeys(constraint, at))
    errors.push(...validateLabelSelector(constraint.labelSelector, `${at}.labelSelector`))
  })
  return errors
}

function validateSpreadLabelKeys(
  { matchLabelKeys = [], labelSelector }: TopologySpreadConstraint,
  path: string,
): FieldError[] {
  if (matchLabelKeys.length === 0) return []
  if (!labelSelector) {
    return [forbidden(`${path}.matchLabelKeys`, 'must not be specified when labelSelector is not set')]
  }
  return [
    ...matchLabelKeys.flatMap((key, i) =>
      qualifiedNameErrors(key).map((text) => invalid(`${path}.matchLabelKeys[${i}]`, key, text)),
    ),
    ...validateOwnKeys(matchLabelKeys, labelSelector, `${path}.matchLabelKeys`),
  ]
}

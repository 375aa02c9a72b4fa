// Validates a pod's resource claims and its containers' references to them. Like validatePodResourceClaims.
import { duplicate, type FieldError, invalid, notFound, required } from '#workers/apimachinery/field-error.ts'
import { dns1123LabelErrors, nameIsDnsSubdomain } from '#workers/apimachinery/name-validation.ts'
import { internalObject } from '../../internal-json.ts'
import type { PodSpec } from '../types.ts'

const references = ['resourceClaimName', 'resourceClaimTemplateName'] as const

export function validateResourceClaims(spec: PodSpec, path: string): FieldError[] {
  const names = new Set<string>()
  const errors = (spec.resourceClaims ?? []).flatMap((claim, i) => {
    const at = `${path}.resourceClaims[${i}]`
    const { name } = claim
    const wrong = name
      ? dns1123LabelErrors(name).map((text) => invalid(`${at}.name`, name, text))
      : [required(`${at}.name`)]
    if (names.has(name)) wrong.push(duplicate(`${at}.name`, name))
    names.add(name)
    const set = references.filter((one) => claim[one] !== undefined)
    const shown = internalObject('core.v1.PodResourceClaim', claim)
    const both = references.map((one) => `\`${one}\``)
    if (set.length > 1) wrong.push(invalid(at, shown, `at most one of ${both.join(' or ')} may be specified`))
    if (set.length === 0) wrong.push(invalid(at, shown, `must specify one of: ${both.join(', ')}`))
    for (const one of set)
      wrong.push(
        ...nameIsDnsSubdomain(claim[one] ?? '', false).map((text) => invalid(`${at}.${one}`, claim[one], text)),
      )
    return wrong
  })
  for (const field of ['initContainers', 'containers'] as const)
    spec[field]?.forEach(({ resources }, i) => {
      const seen = new Set<string>()
      resources?.claims?.forEach(({ name, request }, j) => {
        const at = `${path}.${field}[${i}].resources.claims[${j}]`
        if (!name) {
          errors.push(required(at))
          return
        }
        const full = request ? `${name}/${request}` : name
        if (seen.has(full)) errors.push(duplicate(at, full))
        seen.add(full)
        const { body, ...rest } = notFound(at, name)
        const known = names.size > 0 ? `: ${[...names].sort().join(', ')}` : ' which is empty'
        if (!names.has(name))
          errors.push({ ...rest, body: `${body}: must be one of the names in pod.spec.resourceClaims${known}` })
      })
    })
  return errors
}

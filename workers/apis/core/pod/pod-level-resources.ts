// `spec.resources`: pod-level resources, which the containers share. Like DefaultPodLevelResources in pkg/api/pod and
// validatePodResources in pkg/apis/core/validation.
import { type FieldError, forbidden, invalid, notSupported } from '#workers/apimachinery/field-error.ts'
import { formatQuantity } from '#workers/apimachinery/quantity.ts'
import { fillIn, withFields } from '#workers/apimachinery/share.ts'
import { validateResourceName } from '../quota-resources.ts'
import { unitsOf } from '../resource-amounts.ts'
import type { Pod, PodSpec } from '../types.ts'
import { podAmounts } from './pod-amounts.ts'
import { validateResources } from './resource-validation.ts'

type Which = 'requests' | 'limits'

/**
 * A pod's requests default to those of its containers, or else to its limits. A requested resource that every container limits
 * then gets their sum as its limit, or the request if that is more.
 */
export function withPodRequests(pod: Pod): Pod {
  const { spec } = pod
  const { resources } = spec
  if (!resources?.limits && !resources?.requests) return pod
  const isUnasked = (name: string) => isHugePages(name) && resources.requests?.[name] === undefined
  const limits = fillIn(
    resources.limits ?? {},
    Object.fromEntries(ofContainers(spec, 'limits').filter(([name]) => isUnasked(name))),
  )
  const defaults = [
    ...Object.entries(limits).filter(([name]) => isShared(name)),
    ...ofContainers(spec, 'requests').filter(([name]) => isShared(name) && !isHugePages(name)),
  ]
  const requests = fillIn(resources.requests ?? {}, Object.fromEntries(defaults))
  const containers = [...spec.containers, ...(spec.initContainers ?? [])]
  const sums = ofContainers(spec, 'limits')
    .filter(([name]) => requests[name] && containers.every((one) => one.resources?.limits?.[name]))
    .map(([name, sum]) => [name, exceeds(requests[name] ?? '0', sum) ? requests[name] : sum])
  const all = fillIn(limits, Object.fromEntries(sums))
  const amounts = { requests, ...(Object.keys(all).length > 0 && { limits: all }) }
  return withFields(pod, { spec: withFields(spec, { resources: withFields(resources, amounts) }) })
}

export function validatePodResources(spec: PodSpec, path: string): FieldError[] {
  const { resources, containers } = spec
  if (!resources) return []
  const errors = resources.claims
    ? [forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level')]
    : []
  errors.push(...validateResources(resources, path, validateName))
  for (const which of ['requests', 'limits'] as const)
    for (const [name, sum] of ofContainers(spec, which)) {
      const own = resources[which]?.[name]
      if (!exceeds(sum, own) || (which === 'limits' && !isHugePages(name))) continue
      const detail = `must be greater than or equal to aggregate container ${which} of ${sum}`
      errors.push(invalid(`${path}.${which}[${name}]`, own, detail))
    }
  containers?.forEach((container, i) => {
    for (const [name, limit] of Object.entries(container.resources?.limits ?? {})) {
      const own = resources.limits?.[name]
      if (!exceeds(limit, own)) continue
      const detail = `must be less than or equal to pod limits of ${own}`
      errors.push(invalid(`${path}.containers[${i}][${name}].limits`, limit, detail))
    }
  })
  return errors
}

function validateName(name: string, path: string): FieldError[] {
  const errors = validateResourceName(name, path)
  return errors.length > 0 || isShared(name) ? errors : [notSupported(path, name, ['cpu', 'hugepages-', 'memory'])]
}

function ofContainers({ containers, initContainers }: PodSpec, which: Which): (readonly [string, string])[] {
  const amounts = podAmounts({ spec: { containers, initContainers } }, which)
  return [...amounts].map(([name, amount]) => [name, formatQuantity(amount)])
}

function exceeds(amount: string, bound: unknown): boolean {
  return typeof bound === 'string' && unitsOf(amount) > unitsOf(bound)
}

function isShared(name: string): boolean {
  return name === 'cpu' || name === 'memory' || isHugePages(name)
}

function isHugePages(name: string): boolean {
  return name.startsWith('hugepages-')
}

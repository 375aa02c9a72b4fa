// Computes the pod-level resources for a pod's status. Like AggregateContainerRequests in component-helpers/resource.
import { addQuantities, compareQuantities, formatQuantity, parseQuantity } from '#workers/apimachinery/quantity.ts'
import type { Container, PodSpec, PodStatus } from '#workers/apis/core/types.ts'

type Amounts = Readonly<Record<string, string>>
type ReportedResources = Pick<PodStatus, 'resources' | 'allocatedResources'>

const known = new WeakMap<object, ReportedResources>()
const none: ReportedResources = { resources: {} }

export function podResources(spec: PodSpec): ReportedResources {
  const { containers, initContainers, resources } = spec
  // Replicas have distinct container objects, since each mounts its own token, but share `resources`, so cache by that.
  const alone = containers.length === 1 && !initContainers && !resources ? containers[0]?.resources : undefined
  const source = alone ?? (resources ? spec : containers)
  const found = known.get(source)
  if (found) return found
  const computed = compute(spec)
  known.set(source, computed)
  return computed
}

/** A container without a limit of its own has the pod's. */
export function limitOf(spec: PodSpec, { resources }: Container, name: string): string | undefined {
  return resources?.limits?.[name] ?? spec.resources?.limits?.[name]
}

function compute({ containers, initContainers = [], resources }: PodSpec): ReportedResources {
  const requests = { ...aggregate(containers, initContainers, 'requests'), ...resources?.requests }
  const limits = { ...aggregate(containers, initContainers, 'limits'), ...resources?.limits }
  const [hasRequests, hasLimits] = [Object.keys(requests).length > 0, Object.keys(limits).length > 0]
  if (!hasRequests && !hasLimits) return none
  return {
    ...(hasRequests ? { allocatedResources: requests } : {}),
    resources: { ...(hasLimits ? { limits } : {}), ...(hasRequests ? { requests } : {}) },
  }
}

/** The sum over containers and sidecars, or the largest init container's amount if that is higher. */
function aggregate(containers: readonly Container[], init: readonly Container[], kind: 'requests' | 'limits'): Amounts {
  const sidecars = init.filter((one) => one.restartPolicy === 'Always')
  const all = [...sidecars, ...containers].map((one) => one.resources?.[kind] ?? {})
  let total: Amounts = all.reduce(sum, {})
  for (const one of init) if (one.restartPolicy !== 'Always') total = most(total, one.resources?.[kind] ?? {})
  return total
}

function sum(a: Amounts, b: Amounts): Amounts {
  return combined(a, b, (x, y) => {
    const [left, right] = [parseQuantity(x), parseQuantity(y)]
    return left && right ? formatQuantity(addQuantities(left, right)) : x
  })
}

function most(a: Amounts, b: Amounts): Amounts {
  return combined(a, b, (x, y) => {
    const [left, right] = [parseQuantity(x), parseQuantity(y)]
    return left && right && compareQuantities(left, right) < 0 ? y : x
  })
}

function combined(a: Amounts, b: Amounts, join: (x: string, y: string) => string): Amounts {
  const result: Record<string, string> = { ...a }
  for (const [name, amount] of Object.entries(b)) {
    const before = Object.hasOwn(result, name) ? result[name] : undefined
    result[name] = before === undefined ? amount : join(before, amount)
  }
  return result
}

// The CPU time that a request of the user's load costs each workload.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import { milliValue } from '../../apimachinery/quantity.ts'
import { workloadOf } from '../../apis/core/pod/workload-of.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { TrafficFault } from '../../contract/fault.ts'
import type { AssumedCost } from '../../contract/traffic.ts'
import { isInfrastructureNamespace } from '../infrastructure-namespaces.ts'

const usualCpuMs = 5
/** Every pod can serve this many requests a second within its limit. */
const minPerSecond = 20

export function isLoad({ shape, cpuMs }: TrafficFault): boolean {
  return shape !== undefined || cpuMs !== undefined
}

/** With a limit of 40m, a request is assumed to cost 40 / 20 = 2 ms. */
export function assumptionFor(pod: Pod): AssumedCost {
  const { metadata, spec } = pod
  const servers = spec.containers.filter(({ ports }) => ports?.length)
  const limits = (servers.length > 0 ? servers : spec.containers).map(({ resources }) =>
    milliValue(resources?.limits?.['cpu']),
  )
  return {
    workload: `${metadata.namespace}/${workloadOf(pod).name}`,
    cpuMs: Math.min(usualCpuMs, ...limits.filter(Boolean).map((millis) => millis / minPerSecond)),
  }
}

/** Fixes the cost of each workload that has none yet. If it followed the limit, changing the limit would show nothing. */
export function withCosts(fault: TrafficFault, pods: readonly Pod[], earlier: TrafficFault['costs']): TrafficFault {
  if (!fault.shape || fault.cpuMs !== undefined) return fault
  const assumed = pods.filter(({ metadata }) => !isInfrastructureNamespace(metadata.namespace ?? '')).map(assumptionFor)
  const costs = Object.fromEntries(assumed.map(({ workload, cpuMs }) => [workload, cpuMs]))
  return { ...fault, costs: { ...costs, ...earlier, ...fault.costs } }
}

/** Such an input goes on with the load's shape, where any other starts it anew. */
export function changesOnlyCosts(
  { costs: before, ...earlier }: TrafficFault,
  { costs = {}, ...later }: TrafficFault,
): boolean {
  return deepEqual(earlier, later) && Object.entries(costs).some(([workload, cpuMs]) => cpuMs !== before?.[workload])
}

export function costUnder(
  { costs, cpuMs }: TrafficFault,
  assumed: AssumedCost,
  knownCpuMs: number | undefined,
): number {
  if (knownCpuMs !== undefined) return cpuMs ?? knownCpuMs
  return costs?.[assumed.workload] ?? cpuMs ?? assumed.cpuMs
}

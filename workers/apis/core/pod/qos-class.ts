// The quality-of-service class of a pod. Like pkg/apis/core/v1/helper/qos.
import { parseQuantity } from '#workers/apimachinery/quantity.ts'
import type { Pod } from '../types.ts'

type Amounts = Readonly<Record<string, string>>

/** The QoS class, which affects the order of eviction under memory pressure. Like ComputePodQOS. */
export function podQosClass(pod: Pod): 'Guaranteed' | 'Burstable' | 'BestEffort' {
  // Pod-level resources take precedence over those of the containers.
  const { requests, limits } = pod.spec.resources ?? {}
  const containers =
    Object.keys({ ...requests, ...limits }).length > 0
      ? [pod.spec]
      : [...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? [])]
  const counted = ['cpu', 'memory']
  const has = (amounts: Amounts | undefined, name: string) =>
    amounts !== undefined && Object.hasOwn(amounts, name) && (parseQuantity(amounts[name] ?? '')?.units ?? 0n) > 0n
  const asks = containers.some(({ resources }) =>
    counted.some((name) => has(resources?.requests, name) || has(resources?.limits, name)),
  )
  if (!asks) return 'BestEffort'
  const isGuaranteed = containers.every(({ resources }) =>
    counted.every((name) => {
      if (!has(resources?.limits, name)) return false
      const limit = parseQuantity(resources?.limits?.[name] ?? '')
      const request = parseQuantity(resources?.requests?.[name] ?? resources?.limits?.[name] ?? '')
      return limit !== undefined && request !== undefined && limit.units === request.units
    }),
  )
  return isGuaranteed ? 'Guaranteed' : 'Burstable'
}

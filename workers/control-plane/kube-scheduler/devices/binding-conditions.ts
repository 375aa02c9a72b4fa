// Devices that have to be brought to the node first: their driver says in the claim when they are there, or that they cannot be.
// Like isClaimReadyForBinding in plugins/dynamicresources.
import type { Condition } from '#workers/apimachinery/meta-types.ts'
import type { ResourceClaim } from '#workers/apis/resource/types.ts'

export function needsPreparation({ status }: ResourceClaim): boolean {
  return status?.allocation?.devices?.results?.some(({ bindingConditions }) => bindingConditions?.length) ?? false
}

/** `true`: a pod can be bound; a text: why none ever can. */
export function readiness({ metadata, status }: ResourceClaim): boolean | string {
  for (const result of status?.allocation?.devices?.results ?? []) {
    const { bindingConditions = [], bindingFailureConditions = [], driver, pool, device } = result
    if (bindingConditions.length === 0) continue
    const deviceStatus = status?.devices?.find(
      (one) => one.device === device && one.driver === driver && one.pool === pool,
    )
    const find = (type: string): Condition | undefined =>
      deviceStatus?.conditions?.find((one) => one.type === type && one.status === 'True')
    const failed = bindingFailureConditions.map(find).find((condition) => condition !== undefined)
    if (failed)
      return `claim ${metadata.name} binding failed: reason=${failed.reason}, message=${JSON.stringify(failed.message)}`
    if (!bindingConditions.every(find)) return false
  }
  return true
}

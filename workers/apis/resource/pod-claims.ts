// Resolves a pod's ResourceClaims and checks their ownership. Like dynamic-resource-allocation/resourceclaim.
import { isControlledBy } from '../../apimachinery/object.ts'
import type { Pod, PodResourceClaim } from '../core/types.ts'
import type { ResourceClaim } from './types.ts'

/** A pod's claim cannot be used. The message is upstream's. */
export class PodClaimError extends Error {}

/** Undefined if no claim was needed. Throws a {@link PodClaimError} if the claim has not been created yet. */
export function claimNameOf(pod: Pod, { name, resourceClaimName }: PodResourceClaim): string | undefined {
  if (resourceClaimName !== undefined) return resourceClaimName
  const made = pod.status?.resourceClaimStatuses?.find((status) => status.name === name)
  if (made) return made.resourceClaimName
  throw new PodClaimError(`pod "${pod.metadata.namespace}/${pod.metadata.name}": ResourceClaim not created yet`)
}

/** The error for a claim from a template that the pod does not own. */
export function whyNotFor(pod: Pod, podClaim: PodResourceClaim, { metadata }: ResourceClaim): string | undefined {
  if (podClaim.resourceClaimTemplateName === undefined || isControlledBy({ metadata }, pod.metadata.uid))
    return undefined
  const { namespace, name } = pod.metadata
  return `ResourceClaim ${metadata.namespace}/${metadata.name} was not created for pod ${namespace}/${name} (pod is not owner)`
}

export function isReservedFor({ metadata }: Pod, { status }: ResourceClaim): boolean {
  return status?.reservedFor?.some(({ uid }) => uid === metadata.uid) ?? false
}

/** The finalizer that keeps an allocated claim from being deleted while it is in use. */
export const deleteProtection = 'resource.kubernetes.io/delete-protection'

import type { Pod } from '#workers/apis/core/types.ts'
import { claimNameOf, PodClaimError } from '#workers/apis/resource/pod-claims.ts'

/** Of the claims that there are, or were. */
export function claimNamesOf(pod: Pod): string[] {
  return (pod.spec.resourceClaims ?? []).flatMap((podClaim) => {
    try {
      return claimNameOf(pod, podClaim) ?? []
    } catch (error) {
      if (error instanceof PodClaimError) return []
      throw error
    }
  })
}

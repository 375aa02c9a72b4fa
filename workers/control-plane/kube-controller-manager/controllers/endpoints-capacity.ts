// Leaves out of Endpoints what is too much: fetched for the first Service with so many pods. Like truncateEndpoints in
// pkg/controller/endpoint.
import type { EndpointAddress, EndpointSubset } from '#workers/apis/core/types.ts'

/**
 * At most so many addresses: first those that are not ready go, and each subset loses its part. The same subsets, if they
 * are not too many.
 */
export function truncated(subsets: readonly EndpointSubset[], most: number): readonly EndpointSubset[] {
  const count = (field: 'addresses' | 'notReadyAddresses') =>
    subsets.reduce((sum, subset) => sum + (subset[field]?.length ?? 0), 0)
  const [ready, notReady] = [count('addresses'), count('notReadyAddresses')]
  if (ready + notReady <= most) return subsets
  const isReadyTooMuch = ready > most
  const [total, room] = isReadyTooMuch ? [ready, most] : [notReady, most - ready]
  let left = room
  const part = (addresses: readonly EndpointAddress[]) => {
    const taken = addresses.slice(0, Math.min(left, Math.ceil((addresses.length / total) * room)))
    left -= taken.length
    return taken
  }
  return subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports }) => {
    const kept = isReadyTooMuch ? part(addresses) : addresses
    const keptNotReady = isReadyTooMuch ? [] : part(notReadyAddresses)
    if (kept.length + keptNotReady.length === 0) return []
    return {
      ...(kept.length > 0 ? { addresses: kept } : {}),
      ...(keptNotReady.length > 0 ? { notReadyAddresses: keptNotReady } : {}),
      ...(ports ? { ports } : {}),
    }
  })
}

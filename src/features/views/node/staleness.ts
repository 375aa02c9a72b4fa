// Whether the API server's status of a node and its pods can still be taken as current.
import type { Heartbeat, NodePod } from '#workers/contract/view-models/node.ts'

/** The kubelet renews its Lease every 10 s, with some jitter. */
export const overdueSeconds = 12

export function silentSeconds({ renewedAtMs = Number.NEGATIVE_INFINITY }: Heartbeat, atMs: number): number {
  return Math.max(0, Math.floor((atMs - renewedAtMs) / 1000))
}

/** A pod counts as Ready, although its container has exited or its kubelet no longer reports. */
export function hasStaleStatus(pods: readonly NodePod[], heartbeat: Heartbeat | undefined, atMs: number): boolean {
  const isSilent = !heartbeat || silentSeconds(heartbeat, atMs) > overdueSeconds
  return pods.some(({ summary, exited }) => summary?.isReady && (isSilent || exited))
}

import type { KubeApiResponse } from '../../protocols/kube-api.ts'
import type { TraceRecord } from '../../simulation/trace.ts'

type Rejection = { readonly details?: { readonly causes?: readonly { reason?: string; message?: string }[] } }

/** The API server's response to an eviction that a PodDisruptionBudget forbids. */
export function isBlockedEviction(record: TraceRecord): boolean {
  if (record.type !== 'message' || record.protocol !== 'kube-api' || record.part !== 'response') return false
  const { status, body } = record.payload as KubeApiResponse
  return status === 429 && (body as Rejection | undefined)?.details?.causes?.[0]?.reason === 'DisruptionBudget'
}

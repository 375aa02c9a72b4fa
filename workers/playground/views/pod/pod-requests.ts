// The user's HTTP requests that a pod has worked on for long enough to be drawn on its time line.
import type { PodRequest } from '#workers/contract/view-models/pod.ts'
import type { HttpRequest, HttpResponse } from '#workers/protocols/http.ts'
import type { LoggedRequest } from '../../effects/request-log.ts'
import { secretMaskOf } from '../secret-mask.ts'
import type { ViewContext } from '../view-context.ts'

const minDurationMs = 1000
const maxRequests = 5

/** The latest ones that had begun at the time shown, oldest first. */
export function podRequests(view: ViewContext, uid: string): readonly PodRequest[] {
  const { requestLog, atMs } = view
  const sent = (requestLog?.entries ?? []).flatMap((entry) => (entry.type === 'request' ? withUpstream(entry) : []))
  return sent
    .flatMap((request) => requestTo(uid, request, atMs) ?? [])
    .filter(({ fromMs, toMs = atMs }) => toMs - fromMs >= minDurationMs)
    .slice(-maxRequests)
    .map((request) => ({ ...request, label: secretMaskOf(view)(request.label) }))
}

function withUpstream(request: LoggedRequest): LoggedRequest[] {
  return [request, ...(request.call?.upstream.flatMap(withUpstream) ?? [])]
}

function requestTo(uid: string, { call, endedAtMs }: LoggedRequest, atMs: number): PodRequest | undefined {
  if (call?.protocol !== 'http') return undefined
  const { records, pods, reply } = call
  const sent = records.findLast((record) => record.type === 'message' && record.part === 'request')
  // A request that was dropped on its way never reached the pod.
  if (sent?.type !== 'message' || records.some((one) => one.type === 'lost' && one.message === sent.id))
    return undefined
  // If a node translates the address for a pod of its own, only the reply records that.
  const hops = records.flatMap((record) => record.hops ?? [])
  const address = hops.findLast(({ type }) => type === 'dnat')?.values['to'] ?? sent.to.address
  if (pods.get(address.split(':')[0] ?? '')?.metadata.uid !== uid) return undefined
  const { method, path } = call.payload as HttpRequest
  const begun = { label: `${method} ${path.replace(/\?.*/s, '')}`, fromMs: sent.atMs }
  const toMs = reply?.atMs ?? endedAtMs
  if (toMs === undefined || toMs > atMs) return begun
  return { ...begun, toMs, ...(reply?.part === 'response' && { status: (reply.payload as HttpResponse).status }) }
}

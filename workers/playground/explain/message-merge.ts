// The merge that a message belongs to, if it is one of `kubectl apply`: its PATCH, or its GET when nothing had to be done.
import type { Status } from '../../apimachinery/meta-types.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import { clientSideManager, fileBehind, mergeView, nextApply } from '../../cluster/explain/merge.ts'
import type { MergeView } from '../../contract/merge.ts'
import type { KubeApiRequest, KubeApiResponse } from '../../protocols/kube-api.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import { type Asked, parseRequestPath } from '../request-path.ts'

type Write = Extract<TraceRecord, { type: 'write' }>

/** `id` is the request's, `kind` that of the object it is about; `records` are the trace's, oldest first. */
export function mergeOf(
  id: number,
  request: KubeApiRequest,
  answer: KubeApiResponse | undefined,
  kind: string,
  records: readonly TraceRecord[],
): MergeView | undefined {
  if (answer === undefined) return undefined
  const { method, headers, path } = request
  const body = answer.body as KubeObject | undefined
  if (method === 'GET' && headers['user-agent']?.startsWith('kubectl') && body?.metadata?.uid) return nextApply(body)
  const query = new Map((path.split('?')[1] ?? '').split('&').map((part) => part.split('=') as [string, string]))
  const manager = query.get('fieldManager') ?? ''
  const isServerSide = headers['content-type'] === 'application/apply-patch+yaml'
  const asked = parseRequestPath(request)
  const isApply = method === 'PATCH' && asked.subresource === '' && (isServerSide || manager === clientSideManager)
  const live = isApply ? objectBefore(id, asked, kind, records) : undefined
  if (!live) return undefined
  const isRefused = answer.status >= 400
  const conflicts = isRefused ? ((answer.body as Status).details?.causes ?? []).map(({ field = '' }) => field) : []
  return mergeView({
    way: isServerSide ? 'server' : 'client',
    outcome: isRefused ? 'refused' : query.has('dryRun') ? 'dry-run' : 'applied',
    manager,
    live,
    wanted: isServerSide ? (request.body as object) : fileBehind(request.body as KubeObject, live),
    result: isRefused ? undefined : (answer.body as object),
    conflicts,
  })
}

/** As the API server had it when the request was sent. */
function objectBefore(
  id: number,
  { group, namespace, name }: Asked,
  kind: string,
  records: readonly TraceRecord[],
): KubeObject | undefined {
  const write = records.findLast((record): record is TraceRecord & Write => {
    if (record.type !== 'write' || record.id >= id) return false
    const { ref } = record
    return ref.kind === kind && ref.name === name && ref.namespace === namespace && ref.group === group
  })
  return write === undefined || write.verb === 'deleted' ? undefined : (write.object as KubeObject)
}

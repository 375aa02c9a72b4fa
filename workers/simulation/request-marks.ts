// Only the user's own requests make stand-ins call their dependencies. Such a request has `passed`, and so has whatever a server
// sends while it handles one. Proxies, also those that users write, therefore need no code for it, and no header shows it.
import type { NetworkProcess } from './network-endpoints.ts'
import type { Trace } from './trace.ts'

type Marks = { readonly passed?: readonly string[] | undefined; readonly load?: unknown; readonly isAssumed?: true }

/** A server may make this many lookups and calls for one request, with two or three records each, before it forwards the request. */
const maxRecordsBack = 24
const applicationProtocols = ['dns', 'http', 'tcp']
const usersMarks: Marks = { passed: [] }

/** The request as it is sent. `cause` is the record that the sender is acting on. */
export function withMarks<T>(request: T, protocol: string, sender: NetworkProcess, trace: Trace, cause: number): T {
  if (sender.onAssumedDrop) return { ...request, isAssumed: true }
  if (protocol !== 'http' || isMarked(request)) return request
  const served = requestServedBy(sender, trace, cause)
  const { passed, load } = served?.passed ? served : sender.isUsersClient ? usersMarks : {}
  return passed ? { ...request, passed, ...(load !== undefined && { load }) } : request
}

export function withoutMarks<T>(request: T): T {
  return isMarked(request) ? { ...request, passed: undefined, load: undefined } : request
}

export function isMarked(request: unknown): boolean {
  return (request as Marks | undefined)?.passed !== undefined
}

/** Follows the sender's own lookups and calls back to the request that it is serving, if there is one. */
function requestServedBy(sender: NetworkProcess, trace: Trace, cause: number): Marks | undefined {
  const own = sender.endAt(sender.address)
  let record = trace.find(cause)
  for (let count = 0; count < maxRecordsBack; count++) {
    if (record?.type !== 'message' || !applicationProtocols.includes(record.protocol)) return undefined
    if (record.part === 'request' && record.protocol === 'http' && record.from !== own) return record.payload as Marks
    record = trace.find(record.cause)
  }
  return undefined
}

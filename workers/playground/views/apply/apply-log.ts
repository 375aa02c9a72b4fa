// An index of the apply requests in the history. It reads each record once, so that a query does not search the whole trace.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { KubeApiRequest, KubeApiResponse } from '#workers/protocols/kube-api.ts'
import type { MessageRecord, TraceRecord } from '#workers/simulation/trace.ts'
import type { Projector } from '../../projection/projector.ts'
import { parseRequestPath } from '../../request-path.ts'
import { isApplyRequest } from './apply-request.ts'

export type ApplyExchange = {
  readonly id: number
  readonly sentAtMs: number
  readonly respondedAtMs: number
  readonly request: KubeApiRequest
  readonly response: KubeApiResponse
  /** Set for a GET: the ID of the user's apply that caused it. If nothing differs, kubectl sends no more than that. */
  readonly inputId?: number
}

type Message = TraceRecord & MessageRecord

const maxCauses = 200
const logs = new WeakMap<Projector, ApplyLog>()

/** Oldest first. `resource` is the plural without the group. */
export function appliesOf(
  projector: Projector,
  resource: string,
  { metadata }: KubeObject,
  untilMs: number,
): readonly ApplyExchange[] {
  const log = logs.get(projector) ?? new ApplyLog(projector)
  logs.set(projector, log)
  return log.until(untilMs, `${resource}/${metadata.namespace ?? ''}/${metadata.name}`)
}

class ApplyLog {
  readonly #projector: Projector
  readonly #unanswered = new Map<number, Message>()
  #entries: { readonly key: string; readonly exchange: ApplyExchange }[] = []
  #last = { id: 0, atMs: Number.NEGATIVE_INFINITY }

  constructor(projector: Projector) {
    this.#projector = projector
  }

  until(untilMs: number, key: string): readonly ApplyExchange[] {
    const { history } = this.#projector
    // More records may have been added at the instant of the last one read.
    for (const record of history.between(this.#last.atMs - 1, untilMs)) {
      if (record.id <= this.#last.id) continue
      this.#last = record
      if (record.type === 'message' && record.protocol === 'kube-api') this.#read(record)
    }
    this.#entries = this.#entries.filter(({ exchange }) => exchange.sentAtMs >= history.fromMs)
    return this.#entries.flatMap((entry) =>
      entry.key === key && entry.exchange.respondedAtMs <= untilMs ? entry.exchange : [],
    )
  }

  #read(message: Message): void {
    if (message.part === 'request') {
      const request = message.payload as KubeApiRequest
      const isRead = request.method === 'GET' && request.headers['user-agent']?.startsWith('kubectl')
      if (isRead || isApplyRequest(request)) this.#unanswered.set(message.exchange, message)
      return
    }
    const sent = this.#unanswered.get(message.exchange)
    this.#unanswered.delete(message.exchange)
    if (!sent || message.part !== 'response') return
    const request = sent.payload as KubeApiRequest
    const { resource, namespace, name } = parseRequestPath(request)
    const inputId = request.method === 'GET' && name !== '' ? this.#applyBehind(sent) : undefined
    if (request.method === 'GET' && inputId === undefined) return
    this.#entries.push({
      key: `${resource}/${namespace}/${name || (request.body as KubeObject | undefined)?.metadata?.name}`,
      exchange: {
        id: sent.id,
        sentAtMs: sent.atMs,
        respondedAtMs: message.atMs,
        request,
        response: message.payload as KubeApiResponse,
        ...(inputId !== undefined && { inputId }),
      },
    })
  }

  #applyBehind(message: Message): number | undefined {
    let record: TraceRecord | undefined = message
    for (let step = 0; record && record.type !== 'input' && step < maxCauses; step++)
      record = this.#projector.archive.find(record.cause)
    if (record?.type !== 'input') return undefined
    const line = typeof record.detail === 'string' ? record.detail : ''
    return record.input === 'apply' || /\b(kubectl|k) apply\b/.test(line) ? record.id : undefined
  }
}

// What came of the user's effects, as the lines that a lesson's observation can match beside them.

import type { Event, Pod } from '../../apis/core/types.ts'
import type { HttpResponse } from '../../protocols/http.ts'
import type { MessageRecord, Trace, TraceRecord } from '../../simulation/trace.ts'

const maxBodyLength = 2000

export class ResultLines {
  readonly #trace: Trace
  #leaderTerm: unknown
  /** The last line of each pod. */
  readonly #pods = new Map<string, string>()

  constructor(trace: Trace) {
    this.#trace = trace
  }

  /** Whoever caused it. */
  ofEvent(record: TraceRecord): string | undefined {
    if (record.type === 'write') return this.#ofWrite(record)
    if (record.type === 'runtime' && (record.change === 'started' || record.change === 'exited')) {
      const { pod, container, change, machine } = record
      return `container ${pod.namespace}/${pod.name}/${container} ${change} on ${machine}`
    }
    if (record.type !== 'state' || record.state['role'] !== 'StateLeader' || record.state['term'] === this.#leaderTerm)
      return undefined
    // The first report is that of the standing leader.
    const isElection = this.#leaderTerm !== undefined
    this.#leaderTerm = record.state['term']
    if (!isElection) return undefined
    return `leader ${record.source.split('/')[0]} ${Number(this.#leaderTerm)}`
  }

  #ofWrite({ ref, verb, object }: Extract<TraceRecord, { type: 'write' }>): string | undefined {
    if (ref.kind === 'Event' && verb !== 'deleted') {
      const { reason, involvedObject, message = '' } = object as Event
      return `event ${reason} ${involvedObject?.kind}/${involvedObject?.name} ${message}`
    }
    if (ref.kind !== 'Pod') return undefined
    const { metadata, spec, status } = object as Pod
    const name = `${ref.namespace}/${ref.name}`
    const isReady = status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True')
    const state =
      verb === 'deleted' ? 'Gone' : metadata.deletionTimestamp ? 'Terminating' : isReady ? 'Ready' : status?.phase
    const line = `pod ${name} ${state} on ${spec?.nodeName || 'none'}`
    if (this.#pods.get(name) === line) return undefined
    if (verb === 'deleted') this.#pods.delete(name)
    else this.#pods.set(name, line)
    return line
  }

  podAt(address: string): Pod | undefined {
    return (this.#trace.storedObjects('', 'Pod') as readonly Pod[]).findLast(
      (each) => !each.spec.hostNetwork && address.startsWith(`${each.status?.podIP}:`),
    )
  }

  /** Of the first record of an HTTP response, whose sender is the server itself. */
  ofResponse({ from, payload }: MessageRecord): string {
    const { status, body } = payload as HttpResponse
    const pod = this.podAt(from.address)
    const text = body.slice(0, maxBodyLength).replace(/<[^<>]*>/g, ' ')
    return `response ${pod ? `${pod.metadata.namespace}/${pod.metadata.name}` : from.machine} ${status} ${text}`
  }
}

// Reads the trace and keeps a step list for each recent user action that has one. It only observes the simulation.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Fault } from '../../contract/fault.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import type { Projector } from '../projection/projector.ts'
import { startFromFault } from './node-steps.ts'
import { startFromLookup, startFromMessage } from './request-steps.ts'
import type { StepList } from './step-list.ts'
import { TraceContext } from './trace-context.ts'
import { startFromWrite } from './write-steps.ts'

type Input = Extract<TraceRecord, { type: 'input' }>

const maxLists = 20
const maxCandidates = 20
/** Finding a message's Service scans all objects, so a load generator gets only this many attempts. */
const maxLookups = 50
const requestProtocols: ReadonlySet<string> = new Set(['dns', 'http', 'icmp', 'tcp', 'udp'])

export class ListRecorder {
  /** Oldest first. */
  readonly lists: StepList[] = []
  lastInput: Input | undefined
  readonly #context: TraceContext
  /** Recent inputs that have no list yet, by record ID. */
  readonly #candidates = new Map<number, { lookupsLeft: number }>()
  #trafficInput = 0

  constructor(projector: Projector) {
    this.#context = new TraceContext(projector)
    const { history } = projector
    for (const record of history.between(history.fromMs, Number.POSITIVE_INFINITY)) this.see(record)
  }

  see(record: TraceRecord): void {
    if (record.type === 'state' || (record.type === 'write' && record.ref.kind === 'Lease')) return
    if (record.type === 'message' && record.protocol === 'kube-api' && record.part === 'request')
      this.#context.addRequest(record)
    if (record.type === 'message' && !requestProtocols.has(record.protocol)) return
    if (record.type === 'message' && record.protocol === 'dns' && record.part === 'request')
      this.#context.addDnsQuery(record)
    if (record.type === 'input') this.#addCandidate(record)
    const previous = record.type === 'write' ? this.#context.apply(record) : undefined
    for (const list of this.lists) list.see(record, previous)
    const list = this.#start(record, previous)
    if (!list) return
    this.#candidates.delete(list.id)
    if (this.lists.push(list) > maxLists) this.lists.shift()
  }

  #addCandidate(input: Input): void {
    this.lastInput = input
    const isTraffic = input.input === 'chaos' && (input.detail as Fault).type === 'visits'
    if (isTraffic) this.#trafficInput = input.id
    const sendsRequests = isTraffic || input.input === 'exec' || input.input === 'stdin'
    this.#candidates.set(input.id, { lookupsLeft: sendsRequests ? maxLookups : 0 })
    const [oldest = 0] = this.#candidates.keys()
    if (this.#candidates.size > maxCandidates) this.#candidates.delete(oldest)
  }

  #start(record: TraceRecord, previous: KubeObject | undefined): StepList | undefined {
    if (record.type === 'write') return startFromWrite(this.#candidates, this.#context, record, previous)
    // External clients send on a timer, which has no cause in the trace.
    const isTraffic = record.type === 'message' && record.from.program === 'visitors'
    const id = isTraffic ? this.#trafficInput : this.#context.projector.rootOf(record.id)
    const candidate = this.#candidates.get(id)
    if (!candidate) return undefined
    const lostQuery = record.type === 'lost' && this.#context.dnsQueries.find((query) => query.id === record.message)
    if (lostQuery && candidate.lookupsLeft > 0) return startFromLookup(id, this.#context, lostQuery, record)
    if (record.type !== 'message') return startFromFault(id, this.#context, record)
    return candidate.lookupsLeft-- > 0 ? startFromMessage(id, this.#context, record) : undefined
  }
}

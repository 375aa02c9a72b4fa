// Reads the trace and keeps a step list for each recent user action that has one. It only observes the simulation.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Recording } from '../../contract/recording.ts'
import type { AppliedApplication } from '../../contract/walkthrough.ts'
import type { KubeApiRequest } from '../../protocols/kube-api.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import type { Projector } from '../projection/projector.ts'
import { ApplicationDetector } from './application-detector.ts'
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
  application: AppliedApplication | undefined
  readonly #context: TraceContext
  readonly #inputs: () => Recording['inputs']
  /** By the record ID of each recent input that applies manifests. */
  readonly #detectors = new Map<number, ApplicationDetector>()
  /** Recent inputs that have no list yet, by record ID. */
  readonly #candidates = new Map<number, { lookupsLeft: number }>()

  constructor(projector: Projector, inputs: () => Recording['inputs']) {
    this.#inputs = inputs
    this.#context = new TraceContext(projector)
    const { history } = projector
    for (const record of history.between(history.fromMs, Number.POSITIVE_INFINITY)) this.see(record)
  }

  see(record: TraceRecord): void {
    if (record.type === 'state' || (record.type === 'write' && record.ref.kind === 'Lease')) return
    if (record.type === 'message' && record.protocol === 'kube-api' && record.part === 'request') {
      this.#context.addRequest(record)
      if (/^(kubectl|helm)$/.test(record.from.program)) this.#detect(record, record.payload as KubeApiRequest)
    }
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
    const detector = ApplicationDetector.of(input, () => {
      const applied = this.#inputs().findLast(({ type, atMs }) => type === 'apply' && atMs <= input.atMs)
      return applied?.type === 'apply' ? applied.text : ''
    })
    if (detector) this.#detectors.set(input.id, detector)
    const [first = 0] = this.#detectors.keys()
    if (this.#detectors.size > maxCandidates) this.#detectors.delete(first)
    const sendsRequests = input.input === 'exec' || input.input === 'stdin'
    this.#candidates.set(input.id, { lookupsLeft: sendsRequests ? maxLookups : 0 })
    const [oldest = 0] = this.#candidates.keys()
    if (this.#candidates.size > maxCandidates) this.#candidates.delete(oldest)
  }

  #detect(record: TraceRecord, request: KubeApiRequest): void {
    const { projector } = this.#context
    const id = projector.rootOf(record.id)
    const detector = this.#detectors.get(id)
    if (!detector) return
    detector.see(request)
    const { hurryMs, application } = detector
    if (hurryMs > 0) projector.hurry(id, record.atMs + hurryMs)
    if (!application) return
    this.application = application
    this.#candidates.delete(id)
    // A command's first workload has started a list.
    const index = this.lists.findIndex((list) => list.id === id)
    if (index >= 0) this.lists.splice(index, 1)
  }

  #start(record: TraceRecord, previous: KubeObject | undefined): StepList | undefined {
    if (record.type === 'write') return startFromWrite(this.#candidates, this.#context, record, previous)
    const id = this.#context.projector.rootOf(record.id)
    const candidate = this.#candidates.get(id)
    if (!candidate) return undefined
    const lostQuery = record.type === 'lost' && this.#context.dnsQueries.find((query) => query.id === record.message)
    if (lostQuery && candidate.lookupsLeft > 0) return startFromLookup(id, this.#context, lostQuery, record)
    if (record.type !== 'message') return startFromFault(id, this.#context, record)
    return candidate.lookupsLeft-- > 0 ? startFromMessage(id, this.#context, record) : undefined
  }
}

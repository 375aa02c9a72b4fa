// What the cluster looked like at the record being read, and who caused that record.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { KubeApiRequest } from '../../protocols/kube-api.ts'
import type { MessageRecord, TraceRecord } from '../../simulation/trace.ts'
import type { Projector } from '../projection/projector.ts'
import { parseRequestPath } from '../request-path.ts'

export type Write = Extract<TraceRecord, { type: 'write' }>
export type Message = TraceRecord & MessageRecord

/** Enough for admission webhooks and a Raft round between a request and its write. */
const maxHops = 40
/** CronJob → Job → Pod is the longest built-in chain. The bound also ends ownership cycles. */
const maxOwners = 4
const maxRequests = 200
const maxDnsQueries = 40

export class TraceContext {
  readonly objects = new Map<string, KubeObject>()
  readonly projector: Projector
  /** Recent API requests that change something, oldest first. */
  readonly #requests: Message[] = []
  /** Recent DNS queries, oldest first. One that passes several machines has a message for each. */
  readonly dnsQueries: Message[] = []

  constructor(projector: Projector) {
    this.projector = projector
    const { history } = projector
    for (const [uid, { object }] of history.at(history.fromMs).objects) this.objects.set(uid, object)
  }

  /** Returns the object that the write replaces. */
  apply({ ref, verb, object }: Write): KubeObject | undefined {
    const previous = this.objects.get(ref.uid)
    if (verb === 'deleted') this.objects.delete(ref.uid)
    else this.objects.set(ref.uid, object as KubeObject)
    return previous
  }

  addRequest(request: Message): void {
    if ((request.payload as KubeApiRequest).method === 'GET') return
    if (this.#requests.push(request) > maxRequests) this.#requests.shift()
  }

  addDnsQuery(query: Message): void {
    if (this.dnsQueries.push(query) > maxDnsQueries) this.dnsQueries.shift()
  }

  ofKind<T extends KubeObject>(kind: string): T[] {
    return [...this.objects.values()].filter((object): object is T => object.kind === kind)
  }

  isOwnedBy(object: KubeObject | undefined, uid: string): boolean {
    let current = object
    for (let depth = 0; current && depth < maxOwners; depth++) {
      const owner = controllerOf(current)?.uid ?? ''
      if (owner === uid) return true
      current = this.objects.get(owner)
    }
    return false
  }

  /** The nearest request of a protocol among the causes of a write. */
  requestBehind(write: Write, protocol: string): Message | undefined {
    let record = this.projector.archive.find(write.cause)
    for (let hops = 0; record && hops < maxHops; hops++) {
      if (record.type === 'message' && record.protocol === protocol && record.part === 'request') return record
      record = this.projector.archive.find(record.cause)
    }
    return undefined
  }

  /** The request as its client sent it, and the components it passed: client, any load balancer, API server. */
  originOf(write: Write): { readonly request: Message; readonly path: readonly string[] } | undefined {
    // Raft commits in batches, so with several etcd members the cause of a write can be another request.
    const cause = this.requestBehind(write, 'kube-api')
    const request =
      cause && this.#isFor(cause, write) ? cause : this.#requests.findLast((each) => this.#isFor(each, write))
    if (!request) return undefined
    const { archive, names } = this.projector
    const path = [names.of(request.from), names.of(request.to)]
    const first = request.from.program === 'haproxy' ? archive.find(request.cause) : undefined
    return first?.type === 'message' ? { request: first, path: [names.of(first.from), ...path] } : { request, path }
  }

  #isFor(message: Message, { ref }: Write): boolean {
    const request = message.payload as KubeApiRequest
    const { resource, namespace, name } = parseRequestPath(request)
    const isSameCollection =
      resource === this.projector.kinds.of(ref.group, ref.kind)?.plural && namespace === ref.namespace
    return isSameCollection && (name === '' || name === ref.name)
  }

  pathOf(write: Write): readonly string[] {
    return this.originOf(write)?.path ?? []
  }
}

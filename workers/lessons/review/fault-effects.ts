// Collects what a fault changed and what followed from it, until the learner first changes something.
import type { ReviewEntry } from '../../contract/review.ts'
import type { TraceRecord } from '../../simulation/trace.ts'

type Effect = Extract<ReviewEntry, { type: 'effect' }>
type Write = Extract<TraceRecord, { type: 'write' }>
type Span = { readonly fromMs: number; readonly writesUntilMs: number; readonly untilMs: number }
type Reference = { readonly kind?: string; readonly namespace?: string; readonly name?: string }
/** The fields that are read, of any kind. */
type Written = {
  readonly metadata: { readonly deletionTimestamp?: string; readonly labels?: Readonly<Record<string, string>> }
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null
  readonly type?: string
  readonly reason?: string
  readonly message?: string
  readonly involvedObject?: Reference
}

const maxPerEffect = 4
const maxDetailLength = 200
const components = /^(kubelet|containerd|etcd|coredns|kube-(apiserver|scheduler|controller-manager|proxy))$/
/** Controllers delete these as a matter of course. */
const transientKinds = /^(Pod|ReplicaSet|Event|Endpoints|EndpointSlice|Lease)$/
/** What a controller appends to the name of a pod: `-6d4cf56db6-x7k2p`. */
const generatedSuffix = /(-[bcdfghj-np-tv-xz2-9]{5,10})+$/

export class FaultEffects {
  readonly entries: Effect[] = []
  readonly #span: Span
  /** The UIDs of the pods, nodes and EndpointSlices that are ready. */
  readonly #ready = new Set<string>()
  readonly #listed = new Set<string>()

  constructor(span: Span) {
    this.#span = span
  }

  see(record: TraceRecord): void {
    if (record.type === 'write') this.#seeWrite(record)
    else if (record.type === 'machine' && record.change === 'off') this.#add(record.atMs, 'stopped', record.machine)
    else if (record.type === 'process' && record.change !== 'started' && components.test(record.program))
      this.#add(record.atMs, 'stopped', `${record.machine}/${record.program}`)
  }

  #seeWrite({ atMs, verb, ref, manager, ...write }: Write): void {
    const object = write.object as Written
    const isByScript = verb === 'deleted' ? !transientKinds.test(ref.kind) : manager.startsWith('kubectl')
    // A graceful deletion begins as an update.
    const change = object.metadata.deletionTimestamp ? 'deleted' : verb
    if (isByScript && atMs <= this.#span.writesUntilMs) this.#add(atMs, change, subjectOf(ref))
    if (ref.kind === 'Event' && object.type === 'Warning' && verb !== 'deleted')
      this.#add(atMs, 'warning', subjectOf(object.involvedObject ?? {}), `${object.reason}: ${object.message}`)
    if (verb !== 'deleted' && isReady(ref.kind, object)) this.#ready.add(ref.uid)
    else if (this.#ready.delete(ref.uid) && verb !== 'deleted' && !object.metadata.deletionTimestamp) {
      const name = object.metadata.labels?.['kubernetes.io/service-name'] ?? ref.name
      if (ref.kind === 'EndpointSlice') this.#add(atMs, 'no-endpoints', subjectOf({ ...ref, kind: 'Service', name }))
      else this.#add(atMs, 'unready', subjectOf(ref))
    }
  }

  #add(atMs: number, effect: Effect['effect'], subject: string, detail = ''): void {
    // One pod stands for its replicas, and one Event for its reason.
    const key = [effect, subject.replace(generatedSuffix, ''), detail.split(':')[0]].join()
    if (atMs < this.#span.fromMs || atMs >= this.#span.untilMs || this.#listed.has(key)) return
    this.#listed.add(key)
    if (this.entries.filter((entry) => entry.effect === effect).length >= maxPerEffect) return
    const shortened = detail.length > maxDetailLength ? `${detail.slice(0, maxDetailLength)}…` : detail
    this.entries.push({ atMs, type: 'effect', effect, subject, detail: shortened })
  }
}

function isReady(kind: string, object: Written): boolean {
  if (kind === 'EndpointSlice') return object.endpoints?.some(({ conditions }) => conditions?.ready) === true
  if (kind !== 'Pod' && kind !== 'Node') return false
  return object.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true
}

function subjectOf({ kind, namespace, name }: Reference): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`
}

// Follows requests through the trace, across proxies, to find the pod that each reached or the hop that stopped it.
// A real client sees only "connection refused" or a 502; the cause is known to the simulation alone.
import { memoizeText } from '../../apimachinery/memoize.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Hop } from '../../simulation/net/packet.ts'
import type { TraceRecord } from '../../simulation/trace.ts'

export type KnownPod = {
  readonly uid: string
  readonly name: string
  readonly node: string
  readonly nodeAddress: string
  readonly isTerminating: boolean
}

/** What the trace showed of one request. */
export type Sighting = {
  /** The pods that it was routed to, in order: a proxy, if there is one, then the backend. */
  readonly pods: KnownPod[]
  /** The records of its request messages. */
  readonly requests: { readonly id: number; readonly exchange: number }[]
  /** The machine that its latest connection was sent to. */
  machine: string
  /** The address that its latest connection was sent to, after translation. */
  address: string
  /** The gateway or tunnel endpoint of the latest route that it took, unless that was the default route. */
  gateway?: string | undefined
  /** Whether a server ended the connection without a response. */
  isClosed: boolean
  /** Why its latest connection did not get through. */
  stop: Hop | { readonly type: 'lost' | 'reset'; readonly machine: string } | undefined
}

type Connection = { readonly sighting: Sighting; readonly podIndex: number; readonly maxPodIndex: number }

const failures: ReadonlySet<Hop['type']> = new Set<Hop['type']>([
  'rule-drop',
  'rule-reject',
  'policy-deny',
  'no-route',
  'no-host',
  'unknown-address',
  'link-down',
  'forwarding-off',
  'routing-loop',
  'no-listener',
  'other-address',
  'reply-bridged',
  'reply-dropped',
  'no-return-route',
])

const withoutPort = memoizeText((address) => address.replace(/:\d+$/, ''), 1000)

export class RequestTracker {
  /** A deleted pod stays until its address is reused, because stale rules still route to it. */
  readonly #podsByAddress = new Map<string, KnownPod>()
  readonly #byExchange = new Map<number, Connection>()
  /** By the trace record of each request message. */
  readonly #byMessage = new Map<number, Connection>()
  #opening: Connection | undefined

  constructor(pods: readonly Pod[]) {
    for (const pod of pods) this.#seePod(pod, false)
  }

  /** Follows the connection that `open` makes, until `release`. */
  follow(hasProxy: boolean, open: () => void): Sighting {
    const sighting: Sighting = { pods: [], requests: [], machine: '', address: '', isClosed: false, stop: undefined }
    this.#opening = { sighting, podIndex: 0, maxPodIndex: hasProxy ? 1 : 0 }
    open()
    this.#opening = undefined
    return sighting
  }

  release(sighting: Sighting): void {
    for (const { exchange, id } of sighting.requests) {
      this.#byExchange.delete(exchange)
      this.#byMessage.delete(id)
    }
  }

  see(record: TraceRecord): void {
    if (record.type === 'write' && record.ref.kind === 'Pod')
      return this.#seePod(record.object as Pod, record.verb === 'deleted')
    const lost = record.type === 'lost' && this.#byMessage.get(record.message)
    if (lost) {
      this.#seeRoute(lost, record.hops, '')
      lost.sighting.stop = failureIn(record.hops) ?? { type: 'lost', machine: lost.sighting.machine }
    }
    if (record.type !== 'message' || record.protocol !== 'http') return
    const connection =
      this.#byExchange.get(record.exchange) ??
      (record.part === 'request' ? (this.#opening ?? this.#forwardedBy(record.cause, record.from.program)) : undefined)
    if (!connection) return
    const { sighting } = connection
    this.#seeRoute(connection, record.hops, record.part === 'request' ? record.to.address : '')
    if (record.part === 'request') {
      this.#byExchange.set(record.exchange, connection)
      this.#byMessage.set(record.id, connection)
      sighting.requests.push(record)
      sighting.machine = record.to.machine
      sighting.stop = undefined
    } else if (record.part === 'refused') sighting.stop = failureIn(record.hops)
    else if (record.part === 'reset') sighting.stop = { type: 'reset', machine: record.from.machine }
    else if (record.part === 'end') sighting.isClosed = true
  }

  #seeRoute({ sighting, podIndex }: Connection, hops: readonly Hop[] | undefined, address: string): void {
    const target = hops?.findLast(({ type }) => type === 'dnat')?.values['to'] ?? address
    if (target) sighting.address = target
    const route = hops?.findLast(({ type }) => type === 'route' || type === 'tunnel')?.values
    if (route) sighting.gateway = route['route'] === '0.0.0.0/0' ? undefined : (route['remote'] ?? route['via'])
    const pod = this.#podsByAddress.get(withoutPort(target))
    if (pod) sighting.pods[podIndex] = pod
  }

  /** A proxy or a load balancer opens a connection of its own. What the backend calls in turn is not followed. */
  #forwardedBy(message: number, program: string): Connection | undefined {
    const parent = this.#byMessage.get(message)
    if (!parent) return undefined
    const podIndex = parent.podIndex + (program === 'cloud' ? 0 : 1)
    return podIndex > parent.maxPodIndex ? undefined : { ...parent, podIndex }
  }

  #seePod({ metadata, spec, status }: Pod, isDeleted: boolean): void {
    if (!status?.podIP || spec.hostNetwork) return
    const uid = metadata.uid ?? ''
    const isTerminating = isDeleted || metadata.deletionTimestamp !== undefined
    const owner = this.#podsByAddress.get(status.podIP)
    if (isTerminating && owner && owner.uid !== uid) return
    this.#podsByAddress.set(status.podIP, {
      uid,
      name: metadata.name,
      node: spec.nodeName ?? '',
      nodeAddress: status.hostIP ?? '',
      isTerminating,
    })
  }
}

function failureIn(hops: readonly Hop[] | undefined): Hop | undefined {
  return hops?.findLast(({ type }) => failures.has(type))
}

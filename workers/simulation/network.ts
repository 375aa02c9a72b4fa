// The simulated network. It carries exchanges (a request, a response and an optional stream) between programs, over
// links with latency, jitter, loss and partitions.
//
// An exchange behaves like a TCP connection. Its messages arrive in order in each direction, and are held while a link
// is cut. The peer of a process that dies is notified, but a machine that is off sends nothing, so its peers time out.

import { joinAddress, readAddress } from './address.ts'
import type { Agenda, Task, Timer } from './agenda.ts'
import { cacheByText } from './cache-by-text.ts'
import type { CallOptions, LoadCost, Protocol, StreamHandlers } from './host.ts'
import type { Flow, NetworkStack } from './net/network-stack.ts'
import { type Hop, Packet } from './net/packet.ts'
import { sharedHops } from './net/shared-hops.ts'
import { transportOf } from './net/sockets.ts'
import type { NetworkMachine as Machine, NetworkProcess as Process } from './network-endpoints.ts'
import { NetworkError } from './network-error.ts'
import type { ProcessObserver } from './process-observer.ts'
import { Random } from './random.ts'
import { isMarked, withMarks, withoutMarks } from './request-marks.ts'
import { ServerSide } from './server-side.ts'
import type { End, MessagePart, Trace } from './trace.ts'

/** One direction of the link between two named machines, and its fault. */
export type Link = readonly [from: string, to: string, fault: LinkFault | undefined]

/** A fault on one direction of a link. */
export type LinkFault = {
  readonly cut: boolean
  readonly extraMs: number
  readonly loss: number
  /** The maximum random extra delay per message, which reorders messages of different exchanges. */
  readonly jitterMs?: number
  /** The fraction of requests that are delivered twice. Applies only to protocols whose clients may resend. */
  readonly duplicates?: number
}

/** Go's HTTP/2 client closes a connection after 30 s without a frame plus 15 s without a reply to its ping. */
export const connectionLostMs = 45_000
/** client-go's dial timeout. */
const dialTimeoutMs = 30_000
/** How long the kernel waits for an ARP reply. */
const noRouteMs = 3_000
/** The protocols that can see duplicates: DNS uses UDP, and Raft may resend messages. For the rest, TCP drops them. */
const repeatable: ReadonlySet<string> = new Set(['dns', 'raft'])
const maxTwinMs = 50
/** TCP's initial retransmission timeout, which doubles with each attempt. */
const retransmitMs = 200
/** TCP's initial timeout for an unacknowledged SYN, which doubles with each attempt. */
const firstRedialMs = 1000
/** The protocols of applications. Their hops are recorded, so that a request can be traced. */
const traced: ReadonlySet<string> = new Set(['dns', 'http', 'icmp', 'tcp', 'udp'])
const maxMachinesOnPath = 8
const noHops: readonly Hop[] = []

/** By machine and address. Nothing listens at a node port, so every request to one has such an end. */
const unboundEnds = cacheByText(
  (machine) => cacheByText((address): End => ({ machine, program: '', address }), 100),
  1000,
)

type Side = 'client' | 'server'
/** The part of a message that is kept for retransmission while its link is cut. */
type Parcel = Pick<Delivery, 'part' | 'payload' | 'to' | 'message'>

export class Network {
  readonly agenda: Agenda
  readonly trace: Trace
  observer: ProcessObserver<Process> | undefined
  readonly random: Random
  /** Turned off for a rehearsal, whose verdict must not rest on assumed calls. */
  marksRequests = true
  /** Set by the generator of traffic. */
  loadCpuMs: LoadCost | undefined
  /** Where the LAN and its router deliver each address. Undefined: the address has been withdrawn. */
  readonly #machines = new Map<string, Machine | undefined>()
  readonly #faults = new Map<string, LinkFault>()
  readonly #open = new Set<Exchange>()
  #nextExchange = 1

  constructor(agenda: Agenda, trace: Trace, seed: number) {
    this.agenda = agenda
    this.trace = trace
    this.random = new Random(seed, 'network')
  }

  addAddress(address: string, machine: Machine): void {
    this.#machines.set(address, machine)
  }

  removeAddress(address: string): void {
    this.#machines.set(address, undefined)
  }

  machineAt(address: string): Machine | undefined {
    return this.#machines.get(address)
  }

  wasAnnounced(address: string): boolean {
    return this.#machines.has(address)
  }

  open<P extends Protocol>(
    process: Process,
    protocol: string,
    address: string,
    request: P['request'],
    handlers: StreamHandlers<P>,
    options: CallOptions,
  ): Exchange {
    this.observer?.connected(process, this.#nextExchange, protocol, request)
    const sent = this.marksRequests
      ? withMarks(request, protocol, process, this.trace, this.agenda.cause)
      : withoutMarks(request)
    const exchange = new Exchange(this, this.#nextExchange++, process, protocol, address, sent, handlers)
    this.#open.add(exchange)
    process.join(exchange)
    exchange.start(options)
    return exchange
  }

  forget(exchange: Exchange): void {
    this.#open.delete(exchange)
  }

  /** Sets the fault on one direction of the link between two machines. Undefined clears it. */
  setFault(from: string, to: string, fault: LinkFault | undefined): void {
    this.setFaults([[from, to, fault]])
  }

  /**
   * Sets many faults in a batch, as when a machine is cut off from thousands, to avoid scanning the exchanges per link.
   */
  setFaults(links: readonly Link[]): void {
    const [cut, restored] = [new Set<string>(), new Set<string>()]
    for (const [from, to, fault] of links) {
      const link = linkName(from, to)
      const before = this.#faults.get(link)
      if (fault === before) continue
      if (fault) this.#faults.set(link, fault)
      else this.#faults.delete(link)
      this.trace.append({ type: 'link', from, to, change: fault ? describe(fault) : 'mended' })
      if (fault?.cut && !before?.cut) cut.add(link)
      if (before?.cut && !fault?.cut) restored.add(link)
    }
    for (const exchange of this.#goingOver(cut)) exchange.linkCut()
    for (const exchange of this.#goingOver(restored)) exchange.retransmit()
  }

  #goingOver(links: ReadonlySet<string>): Exchange[] {
    return links.size === 0 ? [] : [...this.#open].filter((exchange) => exchange.goesOver(links))
  }

  fault(from: string, to: string): LinkFault | undefined {
    if (this.#faults.size === 0) return undefined
    return this.#faults.get(linkName(from, to))
  }

  /** Notifies a machine's exchanges that it was powered off or on. */
  powerChanged(machine: Machine): void {
    for (const exchange of [...this.#open]) exchange.powerChanged(machine)
  }

  /** Samples the latency of one message, in ms. */
  latencyMs(from: Machine, to: Machine): number {
    if (from === to) return this.random.between(0.02, 0.06)
    const fault = this.fault(from.name, to.name)
    let ms = this.random.between(0.2, 0.5) + (fault?.extraMs ?? 0)
    if (fault?.jitterMs) ms += this.random.between(0, fault.jitterMs)
    for (let again = retransmitMs; fault && again < 30_000 && this.random.chance(fault.loss); again *= 2) ms += again
    return ms
  }

  isSentTwice(from: Machine, to: Machine, protocol: string): boolean {
    if (!repeatable.has(protocol)) return false
    return this.random.chance(this.fault(from.name, to.name)?.duplicates ?? 0)
  }

  isCut(from: Machine, to: Machine): boolean {
    return from !== to && this.fault(from.name, to.name)?.cut === true
  }
}

function linkName(from: string, to: string): string {
  return `${from}>${to}`
}

function describe(fault: LinkFault): string {
  if (fault.cut) return 'cut'
  const { extraMs, loss, jitterMs = 0, duplicates = 0 } = fault
  const parts = [
    extraMs > 0 ? `${extraMs} ms slower` : '',
    loss > 0 ? `${loss} lost` : '',
    jitterMs > 0 ? `up to ${jitterMs} ms apart` : '',
    duplicates > 0 ? `${duplicates} twice` : '',
  ]
  return parts.filter(Boolean).join(', ') || 'as before'
}

/** One connection: a request and all the messages that follow it. The client and the server share this object. */
class Exchange {
  readonly id: number
  /** The ID of the first exchange on a kept connection. */
  connectionId: number
  readonly #network: Network
  readonly #client: Process
  readonly #protocol: string
  readonly #asked: string
  readonly #request: unknown
  readonly #handlers: StreamHandlers<Protocol>
  #target = ''
  #serverMachine: Machine | undefined
  #server: Process | undefined
  #serverClosed: (() => void) | undefined
  #serverUpload: ((upload: unknown) => void) | undefined
  #serverResponded: (() => void) | undefined
  #lastAtClient = 0
  #lastAtServer = 0
  #held: Parcel[] | undefined
  #heldSinceMs = 0
  #limit: Timer | undefined
  #deadline: Timer | undefined
  #clientDone = false
  #serverDone = false
  /** The first packet, until it is delivered. */
  #flow: Flow | undefined
  /** The packet has not been through the stack of the machine that it is sent to. */
  #isInTransit = false
  #machinesPassed = 0
  /** The client's address after translation. */
  #source: string | undefined
  /** The server's IP address after translation. */
  #destination: string | undefined
  #boundTo: string | undefined
  #namespace: string | undefined
  #redialMs = firstRedialMs

  constructor(
    network: Network,
    id: number,
    client: Process,
    protocol: string,
    asked: string,
    request: unknown,
    handlers: StreamHandlers<Protocol>,
  ) {
    this.#network = network
    this.id = this.connectionId = id
    this.#client = client
    this.#protocol = protocol
    this.#asked = asked
    this.#request = request
    this.#handlers = handlers
  }

  start({ timeoutMs, source, namespace, reuse }: CallOptions): void {
    this.#namespace = namespace
    this.#boundTo = source
    const { agenda } = this.#network
    if (timeoutMs !== undefined)
      this.#deadline = agenda.schedule(agenda.nowMs + timeoutMs, () => {
        this.#fail(new NetworkError('timeout', 'context deadline exceeded'))
        this.#reportServerClosed()
      })
    if (reuse instanceof Exchange && reuse.isEstablished) this.#continue(reuse)
    else this.#dial()
  }

  get isEstablished(): boolean {
    const listening = this.#serverMachine?.sockets.find(this.#target, this.#protocol)
    return this.#server?.alive === true && listening?.process === this.#server
  }

  /** As with conntrack, an established connection keeps its translation and passes no rules again. */
  #continue(earlier: Exchange): void {
    this.connectionId = earlier.connectionId
    this.#serverMachine = earlier.#serverMachine
    this.#target = earlier.#target
    this.#source = earlier.#source
    this.#destination = earlier.#destination
    this.#send('request', this.#request, 'server')
  }

  /** Takes the request through the stack of the client's machine. */
  #dial(): void {
    const { machine, address } = this.#client
    const { ip, port } = readAddress(this.#asked)
    this.#serverMachine = machine
    this.#target = this.#asked
    if (ip === 'unix') return this.#send('request', this.#request, 'server')
    const packet = new Packet(transportOf(this.#protocol), this.#namespace ?? address, ip, port, this.#network.random)
    packet.repeat(this.#flow?.packet)
    if (traced.has(this.#protocol)) packet.hops = []
    this.#machinesPassed = 0
    this.#flow = { packet, returnTo: machine.stack, namespace: '' }
    this.#follow(this.#flow, machine.stack.send(this.#flow, this.#boundTo))
    this.#send('request', this.#request, 'server')
  }

  #follow({ packet, namespace }: Flow, outcome: NetworkStack | boolean): void {
    const { ip, port } = readAddress(this.#target)
    const place = outcome === true ? namespace : packet.ip
    if (place !== ip || packet.port !== port) this.#target = joinAddress(place, packet.port)
    this.#isInTransit = typeof outcome !== 'boolean'
    if (typeof outcome !== 'boolean') this.#serverMachine = this.#network.machineAt(outcome.address)
  }

  /** The hops since the last record of this exchange. */
  #takeHops(): readonly Hop[] | undefined {
    const hops = this.#flow?.packet.hops
    return hops && (hops.length > 0 ? sharedHops(hops.splice(0)) : noHops)
  }

  upload(upload: unknown): void {
    if (!this.#clientDone) this.#send('upload', upload, 'server')
  }

  /** Closes the client's side and notifies the server. The client receives no further messages. */
  close(): void {
    if (this.#clientDone) return
    this.#finishClient()
    this.#reportServerClosed()
  }

  /** When a process dies, its kernel closes its connections. */
  processDied(process: Process): void {
    if (process === this.#client && !this.#clientDone) {
      this.#finishClient()
      this.#reportServerClosed()
    }
    if (process === this.#server && !this.#serverDone) {
      this.#finishServer()
      this.#send('reset', undefined, 'client')
    }
  }

  /** Whether the exchange uses one of the links, in either direction. */
  goesOver(links: ReadonlySet<string>): boolean {
    const [client, server] = [this.#client.machine.name, this.#serverMachine?.name ?? '']
    return links.has(linkName(client, server)) || links.has(linkName(server, client))
  }

  linkCut(): void {
    this.#startLimit()
  }

  powerChanged(machine: Machine): void {
    if (machine !== this.#client.machine && machine !== this.#serverMachine) return
    if (!machine.on) {
      if (machine === this.#client.machine) this.#finishClient()
      if (machine === this.#serverMachine && this.#server) this.#finishServer()
      this.#startLimit()
      return
    }
    // The rebooted machine has no state for this connection, so it responds with a reset.
    if (machine === this.#serverMachine && !this.#clientDone) this.#send('reset', undefined, 'client')
    if (machine === this.#client.machine && !this.#serverDone) this.#reportServerClosed()
  }

  /**
   * Resends the messages that a cut link held. TCP does not learn that the link is back, so they arrive with the next
   * retransmission: a SYN after 1, 3, 7 or 15 s. A connection that times out before then stays lost.
   */
  retransmit(): void {
    if (this.#held) {
      const [firstMs, limitMs] = this.#server ? [retransmitMs, connectionLostMs] : [firstRedialMs, dialTimeoutMs]
      let afterMs = firstMs
      while (this.#heldSinceMs + afterMs < this.#network.agenda.nowMs) afterMs = 2 * afterMs + firstMs
      if (afterMs >= limitMs) return
      for (const { to } of this.#held)
        if (to === 'server') this.#lastAtServer = Math.max(this.#lastAtServer, this.#heldSinceMs + afterMs)
        else this.#lastAtClient = Math.max(this.#lastAtClient, this.#heldSinceMs + afterMs)
    }
    // Restore the send order. Some messages were held when they were sent, and earlier ones only when they were due.
    const held = (this.#held ?? []).sort((a, b) => a.message - b.message)
    this.#held = undefined
    for (const parcel of held) this.#send(parcel.part, parcel.payload, parcel.to)
    if (this.#held === undefined) this.#stopLimit()
  }

  #send(part: MessagePart, payload: unknown, to: Side): void {
    const { agenda, trace } = this.#network
    const server = this.#serverMachine
    if (!server) return
    const client = this.#client.machine
    const from = to === 'server' ? client : server
    const destination = to === 'server' ? server : client
    if (!from.on) return
    const cut = this.#network.isCut(from, destination)
    const arrivesAtMs = cut
      ? Number.POSITIVE_INFINITY
      : Math.max(
          agenda.nowMs + this.#network.latencyMs(from, destination),
          to === 'server' ? this.#lastAtServer : this.#lastAtClient,
        )
    const { clientEnd } = this
    const serverEnd = this.#serverEnd()
    const message = trace.message(
      this.id,
      part,
      this.#protocol,
      to === 'server' ? clientEnd : serverEnd,
      to === 'server' ? serverEnd : clientEnd,
      arrivesAtMs,
      payload,
      this.#takeHops(),
    )
    if (to === 'client') this.#flow = undefined
    const delivery = new Delivery(this, message, part, payload, to, from, destination)
    if (cut) return this.#hold(delivery, message, 'the link is cut')
    if (part === 'request' && this.#network.isSentTwice(from, destination, this.#protocol)) this.#sendTwin()
    if (to === 'server') this.#lastAtServer = arrivesAtMs
    else this.#lastAtClient = arrivesAtMs
    agenda.schedule(arrivesAtMs, delivery, message)
  }

  /** Sends a duplicate of the request as a separate exchange, and ignores its response. */
  #sendTwin(): void {
    const { agenda } = this.#network
    const afterMs = this.#network.random.between(0, maxTwinMs)
    agenda.schedule(agenda.nowMs + afterMs, () => {
      const client = this.#client
      if (!client.alive) return
      const onEnd = () => {}
      const onResponse = () => twin.finishCall()
      const twin = this.#network.open(client, this.#protocol, this.#asked, this.#request, { onResponse, onEnd }, {})
    })
  }

  /** Called when a message is due at its destination. */
  deliver(delivery: Delivery): void {
    const { message, from, destination, to } = delivery
    if (!destination.on) this.#hold(undefined, message, `${destination.name} is off`)
    else if (this.#network.isCut(from, destination)) this.#hold(delivery, message, 'the link is cut')
    else if (to === 'server') this.#arriveAtServer(delivery)
    else this.#arriveAtClient(delivery)
  }

  #hold(parcel: Parcel | undefined, message: number, reason: string, hops?: readonly Hop[]): void {
    this.#network.trace.append({ type: 'lost', message, reason, ...(hops && { hops }) }, message)
    if (!this.#held) this.#heldSinceMs = this.#network.agenda.nowMs
    if (parcel) (this.#held ??= []).push(parcel)
    this.#startLimit()
  }

  #arriveAtServer(parcel: Parcel): void {
    if (parcel.part === 'request') return this.#arriveRequest(parcel.message)
    if (this.#serverDone || !this.#server) return
    if (parcel.part === 'upload') {
      const handler = this.#serverUpload
      if (handler) this.#server.enter(handler, parcel.payload)
      return
    }
    const closed = this.#serverClosed
    const server = this.#server
    this.#finishServer()
    if (closed) server.enter(closed)
  }

  #arriveRequest(message: number): void {
    const machine = this.#serverMachine as Machine
    const flow = this.#flow
    if (flow && this.#isInTransit) {
      this.#follow(flow, machine.stack.receive(flow))
      if (this.#isInTransit) {
        if (++this.#machinesPassed < maxMachinesOnPath) return this.#send('request', this.#request, 'server')
        flow.packet.failure = { type: 'routing-loop', machine: machine.name, values: { address: flow.packet.ip } }
      }
    }
    const packet = flow?.packet
    if (packet?.failure) return this.#stop(message, packet.failure)
    if (this.#redialMs > firstRedialMs) this.#stopLimit()
    if (packet?.transport === 'icmp') return this.#send('response', this.#request, 'client')
    const listening = machine.sockets.find(this.#target, this.#protocol, packet?.ip ?? this.#destination)
    if (!listening) {
      const bind = machine.sockets.find(this.#target, this.#protocol)?.bind ?? ''
      const values = { address: packet?.target ?? '', bind, transport: packet?.transport ?? '' }
      return this.#stop(message, { type: bind ? 'other-address' : 'no-listener', machine: machine.name, values })
    }
    const { queue } = listening
    const isSpoken = listening.protocol === this.#protocol
    // The user's traffic is all HTTP. To a database it stands for queries, and costs as much.
    if (!isSpoken && !(queue && isMarked(this.#request))) return this.#send('reset', undefined, 'client')
    this.#source ??= packet?.source
    this.#destination ??= packet?.ip
    this.#server = listening.process
    this.#server.join(this)
    const server = isSpoken ? listening.server : () => this.endByServer('reset')
    if (queue) queue.accept(new ServerSide(this), server)
    else this.#server.enter(server, new ServerSide(this))
  }

  /**
   * Ends an undeliverable request. The client is refused, gets an ICMP error, or gets nothing, in which case TCP
   * retries.
   */
  #stop(message: number, failure: Hop): void {
    const { type, machine, values } = failure
    this.#flow?.packet.hops?.push(failure)
    const isProhibited = type === 'rule-reject' && /--reject-with icmp-(host|admin)/.test(values['rule'] ?? '')
    if ((type === 'rule-reject' && !isProhibited) || type === 'no-listener' || type === 'other-address')
      return this.#send('refused', undefined, 'client')
    this.#hold(undefined, message, values['reason'] ?? `${type.replaceAll('-', ' ')} on ${machine}`, this.#takeHops())
    const { agenda } = this.#network
    const { onAssumedDrop } = this.#client
    if (type === 'policy-deny' && onAssumedDrop && !this.#clientDone) this.#client.enter(onAssumedDrop, this.#asked)
    const transport = transportOf(this.#protocol)
    const failAfter = (ms: number, code: 'unreachable' | 'no-network', text: string) =>
      void agenda.schedule(agenda.nowMs + ms, () =>
        this.#fail(new NetworkError(code, `dial ${transport} ${this.#asked}: connect: ${text}`)),
      )
    if (type === 'no-route') return failAfter(0, 'no-network', 'network is unreachable')
    if (isProhibited) return failAfter(0, 'unreachable', 'no route to host')
    if (type === 'no-host' || type === 'routing-loop') return failAfter(noRouteMs, 'unreachable', 'no route to host')
    if (transport !== 'tcp') return
    agenda.schedule(agenda.nowMs + this.#redialMs, () => {
      if (!this.#clientDone) this.#dial()
    })
    this.#redialMs *= 2
  }

  /** Sends from the server's side, unless that side is closed. */
  sendToClient(part: MessagePart, payload: unknown): void {
    if (!this.#serverDone) this.#send(part, payload, 'client')
  }

  endByServer(part: 'end' | 'reset'): void {
    if (this.#serverDone) return
    this.#finishServer()
    this.#send(part, undefined, 'client')
  }

  get serverDone(): boolean {
    return this.#serverDone
  }

  get asked(): string {
    return this.#asked
  }

  get request(): unknown {
    return this.#request
  }

  get clientEnd(): End {
    return this.#client.endAt(this.#client.address)
  }

  /** The client as the server sees it, after source NAT. */
  get peer(): End {
    const { clientEnd } = this
    const address = this.#source ?? clientEnd.address
    return address === clientEnd.address ? clientEnd : { ...clientEnd, address }
  }

  onServerClosed(handler: () => void): void {
    this.#serverClosed = handler
  }

  onServerUpload(handler: (upload: unknown) => void): void {
    this.#serverUpload = handler
  }

  onServerResponded(handler: () => void): void {
    this.#serverResponded = handler
  }

  #arriveAtClient({ part, payload }: Parcel): void {
    if (this.#clientDone) return
    const { onResponse, onEvent } = this.#handlers
    switch (part) {
      case 'response':
        this.#deadline?.cancel()
        if (onResponse) this.#client.enter(onResponse, payload)
        return
      case 'event':
        if (onEvent) this.#client.enter(onEvent, payload)
        return
      case 'refused':
        return this.#fail(this.#refusedError())
      case 'reset':
        return this.#fail(new NetworkError('reset', `read tcp ${this.#asked}: read: connection reset by peer`))
      default:
        return this.#fail(undefined)
    }
  }

  #refusedError(): NetworkError {
    const what = this.#asked.startsWith('unix:') ? `unix ${this.#asked.slice(5)}` : `tcp ${this.#asked}`
    return new NetworkError('refused', `dial ${what}: connect: connection refused`)
  }

  /** Ends the client's side. `error` is undefined if the server ended the stream cleanly. */
  #fail(error: NetworkError | undefined): void {
    if (this.#clientDone) return
    this.#finishClient()
    this.#client.enter(() => this.#handlers.onEnd(error))
  }

  #reportServerClosed(): void {
    if (this.#server && !this.#serverDone) this.#send('end', undefined, 'server')
  }

  #finishClient(): void {
    this.#clientDone = true
    this.#deadline?.cancel()
    this.#client.leave(this)
    this.#forgetIfOver()
  }

  #finishServer(): void {
    this.#serverDone = true
    this.#server?.leave(this)
    this.#forgetIfOver()
  }

  #forgetIfOver(): void {
    if (!this.#clientDone || (this.#server && !this.#serverDone)) return
    this.#stopLimit()
    this.#network.forget(this)
  }

  /** Ends a unary call after its response has arrived. */
  finishCall(): void {
    this.#finishClient()
    const onResponded = this.#serverResponded
    if (this.#server) this.#finishServer()
    if (onResponded) this.#server?.enter(onResponded)
  }

  /** Starts the timeout for an unresponsive peer. */
  #startLimit(): void {
    if (this.#limit) return
    const { agenda } = this.#network
    const dialling = this.#server === undefined
    this.#limit = agenda.schedule(
      agenda.nowMs + (dialling ? dialTimeoutMs : connectionLostMs),
      () => {
        this.#limit = undefined
        const message = dialling ? `dial tcp ${this.#asked}: i/o timeout` : 'http2: client connection lost'
        this.#held = undefined
        this.#fail(new NetworkError(dialling ? 'dial-timeout' : 'lost', message))
        const closed = this.#serverClosed
        if (this.#server && !this.#serverDone) {
          const server = this.#server
          this.#finishServer()
          if (closed) server.enter(closed)
        }
      },
      0,
    )
  }

  #stopLimit(): void {
    this.#limit?.cancel()
    this.#limit = undefined
  }

  #serverEnd(): End {
    const server = this.#server ?? this.#serverMachine?.sockets.find(this.#target, this.#protocol)?.process
    if (server) return server.endAt(this.#target)
    return unboundEnds(this.#serverMachine?.name ?? '')(this.#target)
  }
}

/** A message in flight. */
class Delivery implements Task {
  readonly exchange: Exchange
  readonly message: number
  readonly part: MessagePart
  readonly payload: unknown
  readonly to: Side
  readonly from: Machine
  readonly destination: Machine

  constructor(
    exchange: Exchange,
    message: number,
    part: MessagePart,
    payload: unknown,
    to: Side,
    from: Machine,
    destination: Machine,
  ) {
    this.exchange = exchange
    this.message = message
    this.part = part
    this.payload = payload
    this.to = to
    this.from = from
    this.destination = destination
  }

  fire(): void {
    this.exchange.deliver(this)
  }
}

// Sends HTTP requests over the simulated network, and logs what becomes of each.
// It stands outside the cluster: it reads API objects only to find an address, as a person would before running curl.

import { memoize } from '../../apimachinery/memoize.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { TrafficFault } from '../../contract/fault.ts'
import type { RequestFailure } from '../../contract/traffic.ts'
import type { Dns } from '../../protocols/dns.ts'
import { assumedFailureOf, type Http, type HttpRequest, type HttpResponse } from '../../protocols/http.ts'
import type { Timer } from '../../simulation/agenda.ts'
import type { Host } from '../../simulation/host.ts'
import { idleProgram } from '../../simulation/idle-program.ts'
import { Random } from '../../simulation/random.ts'
import type { RequestLog } from '../effects/request-log.ts'
import type { SavedFlow } from '../saved/saved-state.ts'
import type { SeriesLog } from '../series/series-log.ts'
import { arrivalsOf } from './arrivals.ts'
import { type Destination, destinationsOf, type ListObjects, redirectedTo, urlOf } from './destination.ts'
import { diagnose, mayBeOverload, type Symptom } from './diagnose.ts'
import { type EntryReport, entrySource } from './entry-report.ts'
import { FlowLog, type LoggedRequest, noTotals } from './flow-log.ts'
import { LoadCosts } from './load-costs.ts'
import { PathSamples } from './path-samples.ts'
import { changesOnlyCosts, isLoad, withCosts } from './request-costs.ts'
import { RequestTracker, type Sighting } from './request-tracker.ts'

type Attempt = {
  readonly flow: FlowLog
  readonly request: LoggedRequest
  readonly redirects: number
  readonly onEnd: () => void
}

/** As in Go's HTTP client. */
const maxRedirects = 10
/** For the name lookup, and again for the request. */
const timeoutMs = 2000
/** How long an address is used before the API objects are read again. */
const destinationTtlMs = 500
const maxStoppedFlows = 20
const reportEveryMs = 500
const reportedRequests = 20

export class TrafficGenerator {
  /** Oldest first. A target that is stopped and started again gets a new flow. */
  readonly flows: FlowLog[] = []
  readonly #cluster: Cluster
  readonly #requestLog: RequestLog
  readonly #series: SeriesLog
  readonly #random: Random
  readonly #tracker: RequestTracker
  readonly #destinations = new WeakMap<FlowLog, Destination | undefined>()
  readonly #timers = new Map<FlowLog, Timer>()
  readonly #shapeStarts = new WeakMap<FlowLog, number>()
  readonly #costs = new LoadCosts(() => this.#list<Pod>('', 'Pod'))
  /** Of the finished requests, the one that was sent last. */
  readonly #latestByPod = memoize((_: FlowLog) => new Map<string | undefined, LoggedRequest>())
  readonly #clients = new Map<string, Host>()
  /** The errors of the latest requests, '' for a success. */
  readonly #latest: string[] = []
  /** The trace record of the latest write that could change a destination. */
  #lastWrite = 0
  #reportedAtMs = 0

  constructor(cluster: Cluster, requestLog: RequestLog, series: SeriesLog) {
    this.#series = series
    this.#requestLog = requestLog
    const { trace, seed, network } = cluster.simulation
    network.loadCpuMs = (target, pod, knownCpuMs, waitMs) => {
      const flow = this.flows.findLast(({ fault }) => fault.target === target)
      return flow && this.#costs.charge(flow, pod, knownCpuMs, waitMs, this.#nowMs)
    }
    this.#cluster = cluster
    this.#random = new Random(seed, 'traffic')
    this.#tracker = new RequestTracker(this.#list<Pod>('', 'Pod'))
    trace.subscribe((record) => {
      if (record.type === 'write' && record.ref.kind !== 'Lease') this.#lastWrite = record.id
      if (record.type === 'write' && record.ref.kind === 'Pod')
        this.#costs.forget(`${record.ref.namespace}/${record.ref.name}`)
      this.#tracker.see(record)
    })
  }

  /** Starts, changes or, at a rate of 0, stops the traffic to a target. */
  set({ elapsedMs = 0, ...given }: TrafficFault, earlier?: SavedFlow): void {
    const costs = this.flows.findLast((one) => one.fault.costs)?.fault.costs
    const fault = withCosts(given, this.#list<Pod>('', 'Pod'), costs)
    let flow = [...this.#timers.keys()].find((one) => one.fault.target === fault.target)
    if (flow) {
      const goesOn = changesOnlyCosts(flow.fault, given)
      flow.change(this.#nowMs, fault)
      if (goesOn) return this.#report()
      this.#timers.get(flow)?.cancel()
      this.#timers.delete(flow)
    } else if (fault.perSecond > 0 || earlier) {
      flow = new FlowLog(this.#nowMs, fault, earlier?.totals ?? noTotals)
      this.flows.push(flow)
    }
    if (flow && fault.perSecond > 0) this.#run(flow, earlier?.sinceMs ?? this.#nowMs - elapsedMs)
    const stopped = this.flows.filter((one) => !this.#timers.has(one))
    if (stopped[0] && stopped.length > maxStoppedFlows) this.flows.splice(this.flows.indexOf(stopped[0]), 1)
    this.#report()
  }

  /** For a checkpoint. */
  snapshot(): readonly SavedFlow[] {
    return this.flows.map((flow) => ({
      fault: flow.fault,
      totals: flow.totalsAt(this.#nowMs),
      ...(flow.fault.shape && { sinceMs: this.#shapeStarts.get(flow) ?? 0 }),
    }))
  }

  get #nowMs(): number {
    return this.#cluster.simulation.agenda.nowMs
  }

  readonly #list: ListObjects = <T>(group: string, kind: string) =>
    this.#cluster.simulation.trace.storedObjects(group, kind) as T[]

  #run(flow: FlowLog, sinceMs: number): void {
    const { agenda, seed } = this.#cluster.simulation
    const { fault } = flow
    const nextAtMs = arrivalsOf(fault, seed, sinceMs)
    this.#shapeStarts.set(flow, sinceMs)
    const samples = fault.everyRoute ? new PathSamples() : undefined
    let destinations: readonly Destination[] = []
    let urls: readonly string[] = []
    let count = 0
    let staleAtMs = 0
    let seenWrite: number | undefined
    const tick = (): void => {
      // Without a cause, so that requests do not count as effects of the input that started them.
      this.#timers.set(flow, agenda.schedule(nextAtMs(agenda.nowMs), tick, 0))
      if (agenda.nowMs >= staleAtMs) {
        if (seenWrite !== this.#lastWrite) {
          destinations = destinationsOf(fault, this.#list)
          urls = destinations.map(urlOf)
          const [first] = destinations
          if (first) flow.sendFrom(agenda.nowMs, first.from === 'inside')
          this.#destinations.set(flow, first)
          seenWrite = this.#lastWrite
        }
        staleAtMs = agenda.nowMs + destinationTtlMs
      }
      const index = count++ % destinations.length
      const destination = destinations[index]
      const request = flow.add(agenda.nowMs, urls[index], destination?.service)
      let endSample: (() => void) | undefined
      const onEnd = (): void => {
        samples?.finished(request)
        endSample?.()
      }
      const send = (): void => this.#send({ flow, request, redirects: 0, onEnd }, destination)
      if (samples?.takes(request)) endSample = this.#requestLog.sample(request.url ?? fault.target, send)
      else send()
    }
    this.#timers.set(flow, agenda.schedule(agenda.nowMs, tick, 0))
  }

  #send(attempt: Attempt, destination: Destination | undefined): void {
    const { flow } = attempt
    const client = destination && this.#client(destination.from)
    const fail = (cause: RequestFailure['cause'], stage: RequestFailure['stage'], error: string): void =>
      this.#finish(attempt, { cause, stage, machine: client?.machine.name ?? '', error })
    const { target } = flow.fault
    if (!destination && attempt.redirects === 0 && target.startsWith('service/'))
      return fail('no-address', 'service', `${target} has no TCP port`)
    if (!destination)
      return fail(
        'no-address',
        'entry',
        `${attempt.redirects > 0 ? 'the target of a redirect' : target} has no address`,
      )
    if (!client) return fail('node-unreachable', 'client', 'no machine is on to send the request from')
    if ('addresses' in destination)
      return this.#get(client, this.#random.pick(destination.addresses), destination, attempt)
    const { name, port, nameServer } = destination
    if (!nameServer) return fail('dns-unavailable', 'dns', `lookup ${name}: there is no Service kube-dns`)
    client.network.ask<Dns>(
      'dns',
      `${nameServer}:53`,
      { question: name, type: 'A' },
      ({ rcode, answers }) => {
        const addresses = answers.flatMap((one) => (one.type === 'A' ? [`${one.address}:${port}`] : []))
        if (addresses.length > 0) this.#get(client, this.#random.pick(addresses), destination, attempt)
        else if (rcode === 'NXDOMAIN' || rcode === 'NOERROR')
          fail('name-not-found', 'dns', `lookup ${name}: no such host`)
        else fail('dns-unavailable', 'dns', `lookup ${name}: ${rcode}`)
      },
      ({ message }) => fail('dns-unavailable', 'dns', `lookup ${name} on ${nameServer}:53: ${message}`),
      { timeoutMs },
    )
  }

  #get(client: Host, address: string, destination: Destination, attempt: Attempt): void {
    const { flow, request, redirects } = attempt
    const { hasProxy } = destination
    const end = (symptom: Symptom | undefined): void => {
      const pod = sighting.pods[hasProxy ? 1 : 0]
      if (pod) request.pod = { uid: pod.uid, name: pod.name }
      const failure = symptom && diagnose(symptom, sighting, hasProxy, destination.lacksBackend)
      const assumedCost = failure && mayBeOverload(failure) && this.#costs.overloadBy(flow, this.#nowMs)
      this.#finish(attempt, assumedCost ? { ...failure, assumedCost } : failure)
    }
    const onResponse = (response: HttpResponse): void => {
      const {
        status,
        headers: { location },
        body,
      } = response
      this.#tracker.release(sighting)
      if (status === 0) return end({ status, error: body || 'TLS handshake failed', cause: 'tls' })
      if (status >= 400) return end({ status, error: `HTTP ${status}`, assumed: assumedFailureOf(response) })
      const next = status >= 300 && location !== undefined ? redirectedTo(location, destination, this.#list) : 'outside'
      if (next === 'outside') return end(undefined)
      if (redirects >= maxRedirects)
        return end({ status, error: `stopped after ${maxRedirects} redirects`, cause: 'redirect-loop' })
      this.#send({ ...attempt, redirects: redirects + 1 }, next)
    }
    const onError = ({ message }: Error): void => {
      this.#tracker.release(sighting)
      if (!hasProxy && this.#speaksAnotherProtocol(sighting)) return end(undefined)
      // A Gateway without a certificate for the name closes the connection.
      const isHandshake = destination.isTls && sighting.isClosed && sighting.pods.length <= 1
      end({ status: 0, error: message, ...(isHandshake && { cause: 'tls' }) })
    }
    const sighting = this.#tracker.follow(hasProxy, () =>
      client.network.ask<Http>(
        'http',
        address,
        (flow.fault.skipsDns ? requestTo : isLoad(flow.fault) ? loadRequestTo(flow.fault) : usersRequestTo)(
          destination,
        ),
        onResponse,
        onError,
        { timeoutMs },
      ),
    )
  }

  /** A server such as a database accepts the connection, and resets it when it reads HTTP. It is reachable. */
  #speaksAnotherProtocol({ stop, machine, address }: Sighting): boolean {
    const socket = this.#cluster.simulation.machine(machine)?.sockets.find(address, 'http')
    return stop?.type === 'reset' && socket !== undefined && socket.protocol !== 'http'
  }

  #finish({ flow, request, onEnd }: Attempt, failure: RequestFailure | undefined): void {
    flow.finish(request, this.#nowMs, failure)
    this.#series.addRequest(
      flow.fault.target,
      this.#nowMs,
      this.#nowMs - request.sentAtMs,
      failure?.isAtEntry ? 'node-port' : failure?.cause,
    )
    const byPod = this.#latestByPod(flow)
    if (request.id > (byPod.get(request.pod?.uid)?.id ?? 0)) byPod.set(request.pod?.uid, request)
    onEnd()
    if (this.#latest.push(failure?.error ?? '') > reportedRequests) this.#latest.shift()
    if (this.#nowMs - this.#reportedAtMs >= reportEveryMs) this.#report()
  }

  /** A process to send from: on the clients' machine or the laptop, or inside the cluster on the first node that is on. */
  #client(from: Destination['from']): Host | undefined {
    const known = this.#clients.get(from)
    if (known?.alive) return known
    const { machines, simulation } = this.#cluster
    const machine = (from === 'outside' ? ['visitors', 'laptop'] : ['control-plane', 'worker'])
      .flatMap((wanted) => [...machines.values()].filter(({ role }) => role === wanted))
      .map(({ name }) => simulation.machine(name))
      .find((one) => one?.on)
    if (!machine) return undefined
    const name = machines.get(machine.name)?.role === 'visitors' ? 'visitors' : 'traffic-client'
    const client = machine.createHost(machine.start(name, idleProgram))
    this.#clients.set(from, client)
    return client
  }

  #entryOf(flow: FlowLog): EntryReport {
    const to = this.#destinations.get(flow)
    const latest = new Map<string | undefined, RequestFailure | undefined>()
    const byPod = this.#latestByPod(flow)
    for (const [uid, { sentAtMs, failure }] of byPod)
      if (sentAtMs < this.#nowMs - 2 * timeoutMs) byPod.delete(uid)
      else latest.set(uid, failure)
    const assumedCosts = this.#costs.assumedAt(this.#nowMs)
    return {
      ...(assumedCosts.length > 0 && { assumedCosts }),
      target: flow.fault.target,
      address: (to && ('addresses' in to ? to.addresses[0] : `${to.name}:${to.port}`)) ?? '',
      clientNode: (to?.from === 'inside' && this.#clients.get('inside')?.machine.name) || '',
      isFailing: this.#latest.length > 0 && this.#latest.every(Boolean),
      failingPods: [...latest].flatMap(([uid, failure]) => (uid && failure ? uid : [])).sort(),
      ...(to?.hasProxy && { backends: [...latest.keys()].flatMap((uid) => uid ?? []).sort() }),
    }
  }

  /** Updates the Clients card of the diagram. */
  #report(): void {
    const { machines, simulation } = this.#cluster
    const machine = [...machines.values()].find(({ role }) => role === 'visitors')
    const flow = this.flows.findLast((one) => this.#timers.has(one))
    this.#reportedAtMs = this.#nowMs
    simulation.trace.state(entrySource, { entry: flow && this.#entryOf(flow), overloads: this.#costs.overloads })
    if (!machine) return
    if (!flow) return simulation.trace.state(`${machine.name}/visitors`, { perSecond: 0 })
    simulation.trace.state(`${machine.name}/visitors`, {
      service: flow.fault.target.replace(/^service\//, ''),
      perSecond: flow.fault.perSecond,
      answered: flow.succeeded,
      failed: flow.failed,
      trouble: this.#latest.findLast(Boolean) ?? '',
    })
  }
}

/** Certificates are not verified: most here are self-signed, or stand in for those of a public authority. */
const requestTo = memoize(
  ({ host, path, method = 'GET', headers, isTls }: Destination): HttpRequest => ({
    method,
    path,
    headers: { host, 'user-agent': 'Mozilla/5.0', accept: '*/*', ...headers },
    body: '',
    ...(isTls && { handshake: { serverName: host.replace(/:\d+$/, ''), authorities: undefined } }),
  }),
)

/** The flows of `check` and of rehearsals skip DNS. Any other is the user's own, and makes stand-ins call their dependencies. */
const usersRequestTo = memoize((destination: Destination): HttpRequest => ({ ...requestTo(destination), passed: [] }))

const loadRequestTo = memoize(({ target }: TrafficFault) =>
  memoize(
    (destination: Destination): HttpRequest => ({
      ...usersRequestTo(destination),
      load: { target, count: 1, charged: destination.service ? [destination.service] : [] },
    }),
  ),
)

// The calls that a stand-in without a description makes for a request of the user's. They cross the simulated network like any
// other. Since they are a guess, only what would stop any client fails one: a reset or a 404 shows that something answers.

import { dnsOf, lookUp } from '../../os/net/name-lookup.ts'
import {
  type AssumedCall,
  type AssumedFailure,
  assumedFailureHeader,
  assumedFailureOf,
  failsAssumedCall,
  type Http,
  type HttpResponse,
  type RequestLoad,
} from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { callsAnnotation } from '../../well-known/assumed-calls.ts'
import type { ContainerContext } from '../behavior.ts'
import { textResponse } from '../serve.ts'
import { lookupError } from './calls.ts'

type Target = {
  /** The result of the latest call that has ended. */
  failure?: AssumedFailure | undefined
  /** Of the latest call. */
  startedAtMs: number
  running?: Promise<AssumedFailure | undefined> | undefined
  /** The requests since then, which the next call stands for. */
  count: number
  resolved?: { readonly ip: string; readonly atMs: number } | undefined
}

type Marks = { readonly passed: readonly string[]; readonly load: RequestLoad }

/** A result is reused for this long, so that the calls do not grow with the traffic. */
const reuseMs = 1000
/** One pod is charged for all that a call stands for, so under load the calls must be frequent enough to spread. */
const loadReuseMs = 100
const oneRequest: RequestLoad = { count: 1, charged: [] }
/** The TTL of the cluster's DNS records. A failed call looks its name up again at once. */
const lookupTtlMs = 30_000
/** Stand-ins that call each other in a circle would otherwise pass an old failure around without end. */
const maxFailureAgeMs = 5000
/** A caller waits longer than the service that it calls, and less than generated traffic does. */
const timeoutAt = (depth: number): number => Math.max(300, 1600 - depth * 200)

export class AssumedCalls {
  readonly #host: Host
  readonly #context: ContainerContext
  readonly #targets = new Map<string, Target>()
  /** Each ends its running call if a NetworkPolicy has dropped a packet to that address. */
  readonly #onDrops = new Set<(address: string) => void>()

  constructor(host: Host, context: ContainerContext) {
    this.#host = host
    this.#context = context
    host.network.assumeCalls((address) => {
      for (const onDrop of this.#onDrops) onDrop(address)
    })
  }

  /**
   * Makes the calls in parallel, except those to the Services that the request has `passed`. Undefined if none fails.
   * A Service is not charged again for a request that a caller has charged to it: where all name each other, the load would multiply.
   */
  async make(
    calls: readonly AssumedCall[],
    passed: readonly string[],
    load = oneRequest,
  ): Promise<HttpResponse | undefined> {
    const wanted = calls.filter(({ service }) => !passed.includes(service))
    const results = await Promise.all(wanted.map((call) => this.#resultOf(call, wanted, passed, load)))
    const failure = results.find((one) => one && this.#host.clock.nowMs() - one.atMs < maxFailureAgeMs)
    const call = wanted[results.indexOf(failure)]
    if (!failure || !call) return undefined
    const response = textResponse(`bad gateway: ${describe(call, failure)}\n`, 502)
    return { ...response, headers: { ...response.headers, [assumedFailureHeader]: JSON.stringify(failure) } }
  }

  async #resultOf(
    call: AssumedCall,
    all: readonly AssumedCall[],
    passed: readonly string[],
    load: RequestLoad,
  ): Promise<AssumedFailure | undefined> {
    // The path view shows the calls of a request that it follows, so those share results only with others of the same origin.
    const origin = this.#host.trace.pathReporter && (passed[0] ?? '')
    const key = `${call.host}:${call.port} ${call.isConfirmed} ${origin} ${load.target}`
    const target = this.#targets.get(key) ?? { startedAtMs: Number.NEGATIVE_INFINITY, count: 0 }
    this.#targets.set(key, target)
    if (!load.charged.includes(call.service)) target.count += load.count
    const ageMs = this.#host.clock.nowMs() - target.startedAtMs
    const isDue = load.target && target.count > 0 ? ageMs >= loadReuseMs : ageMs >= reuseMs && !target.running
    // Another stand-in's call must not wait for one in progress, which may be waiting for that stand-in.
    if (!isDue) return target.running && passed.length === 0 ? target.running : target.failure
    const charged = [...new Set([...load.charged, ...all.map(({ service }) => service)])]
    const running = this.#run(call, { passed, load: { target: load.target, count: target.count, charged } }, target)
    Object.assign(target, { running, count: 0 })
    const failure = await running
    if (target.running === running) target.running = undefined
    return failure
  }

  async #run(call: AssumedCall, marks: Marks, target: Target): Promise<AssumedFailure | undefined> {
    const host = this.#host
    const ended = host.signal()
    let failure: AssumedFailure | undefined
    let isOver = false
    const end = (result: AssumedFailure | undefined): void => {
      if (isOver) return
      isOver = true
      failure = result
      ended.notify()
    }
    const timeoutMs = timeoutAt(marks.passed.length)
    const timer = host.clock.after(timeoutMs, () => end(this.#failure(call, 'i/o timeout')))
    target.startedAtMs = host.clock.nowMs()
    const onDrop = (address: string): void => {
      const asked = target.resolved
        ? [`${target.resolved.ip}:${call.port}`]
        : dnsOf(host).servers.map((ip) => `${ip}:53`)
      // A policy that is right for the real application may forbid a call that was wrongly assumed.
      if (asked.includes(address)) end(call.isConfirmed && this.#failure(call, 'dropped by a NetworkPolicy'))
    }
    this.#onDrops.add(onDrop)
    host.spawn(async () => end(await this.#call(call, marks, target, timeoutMs)))
    while (!isOver) await ended.wait()
    timer.cancel()
    this.#onDrops.delete(onDrop)
    if (failure) target.resolved = undefined
    if (failure && failure.reason !== target.failure?.reason) host.stdio.error(`error: ${describe(call, failure)}\n`)
    target.failure = failure
    return failure
  }

  async #call(
    call: AssumedCall,
    { passed, load }: Marks,
    target: Target,
    timeoutMs: number,
  ): Promise<AssumedFailure | undefined> {
    const host = this.#host
    if (!target.resolved || host.clock.nowMs() - target.resolved.atMs >= lookupTtlMs) {
      target.resolved = undefined
      const lookup = await lookUp(host, call.host)
      if (!lookup.found) return this.#failure(call, lookupError(lookup))
      target.resolved = { ip: lookup.addresses[0] ?? '', atMs: host.clock.nowMs() }
    }
    const headers = { host: `${call.host}:${call.port}`, 'user-agent': assumedCallAgent }
    const request = { method: 'GET', path: '/', headers, body: '', passed: [...passed, call.service], load }
    try {
      const response = await host.network.call<Http>('http', `${target.resolved.ip}:${call.port}`, request, {
        timeoutMs,
      })
      const deeper = assumedFailureOf(response)
      if (deeper) return { ...deeper, services: [call.service, ...deeper.services] }
      return failsAssumedCall(response) ? this.#failure(call, `status ${response.status}`) : undefined
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      if (error.code === 'reset') return undefined
      return this.#failure(call, error.code === 'refused' ? 'connection refused' : 'i/o timeout')
    }
  }

  #failure({ service, source, host, port }: AssumedCall, reason: string): AssumedFailure {
    const { namespace, name } = this.#context.sandbox.metadata
    const caller = `${namespace}/${name}`
    return { caller, services: [service], source, address: `${host}:${port}`, reason, atMs: this.#host.clock.nowMs() }
  }
}

/** Tells whoever reads the log of a called server where the request came from. */
const assumedCallAgent = 'wheelhouse-assumed-call'

function describe({ host, port, source }: AssumedCall, { services, address, reason }: AssumedFailure): string {
  const basis = source === callsAnnotation ? `the annotation ${source} lists it` : `${source} names it`
  const result = services.length > 1 ? `it cannot reach ${address} (${reason})` : reason
  return `the stand-in assumes a call to ${host}:${port}, because ${basis}, and that call fails: ${result}`
}

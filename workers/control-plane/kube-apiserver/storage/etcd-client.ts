// The API server's etcd client, which uses the members in round-robin order. No other component connects to etcd.
//
// Retries follow clientv3. A request that was never sent is always retried. One that was sent without a response may
// have taken effect, so it is retried only if it is a read.

import { failConfig } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import type {
  Etcd,
  EtcdError,
  EtcdHeader,
  EtcdRequest,
  EtcdResponse,
  EtcdResult,
  EtcdWatchResponse,
  WatchRequest,
} from '#workers/protocols/etcd.ts'
import type { ClientStream, Host } from '#workers/simulation/host.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import type { Metrics } from '../metrics.ts'
import { EtcdConnections } from './etcd-connections.ts'

type Result<T extends EtcdRequest['type']> = Extract<EtcdResult, { type: T }>
export type EtcdReply<T extends EtcdRequest['type']> = {
  readonly header: EtcdHeader
  readonly result: Result<T> | EtcdError
}

/** How long a request waits for an unavailable etcd. It equals the API server's request timeout. */
const patienceMs = 60_000
const dialTimeoutMs = 20_000
const retryMs = 250
/** The delay before retrying a read that a member could not serve, or trying another member. */
const rereadMs = 25
/** How long an unreachable member is skipped, if there are others. */
const shunMs = 1000
/** etcd counts as healthy while it responds within this time. Like --etcd-healthcheck-timeout. */
const healthMs = 2000

export class EtcdClient {
  readonly #host: Host
  readonly #addresses: readonly string[]
  readonly #connections: EtcdConnections
  readonly #metrics: Metrics
  /** For each unreachable member, the time until which it is skipped. */
  readonly #shunned = new Map<string, number>()
  #turn = 0
  #isWell = true
  /** When the client started waiting for a response. Undefined if it is not waiting. */
  #owesSinceMs: number | undefined

  constructor(host: Host, flags: Flags, metrics: Metrics) {
    this.#host = host
    this.#connections = new EtcdConnections(host, flags)
    this.#addresses = [...this.#connections.urls.keys()]
    this.#metrics = metrics
  }

  /** Waits for a connection to any member. Throws a ConfigError after the dial timeout. */
  async connect(): Promise<void> {
    const { clock } = this.#host
    const connections = this.#connections
    connections.loadCertificates()
    const done = this.#host.signal()
    const dial = (address: string): void => {
      if (connections.established.size === 0)
        connections.connect(
          address,
          () => done.notify(),
          () => clock.after(retryMs, () => dial(address)),
        )
    }
    for (const address of this.#addresses) dial(address)
    const timeout = clock.after(dialTimeoutMs, () => done.notify())
    await done.wait()
    timeout.cancel()
    if (connections.established.size === 0) failConfig('context deadline exceeded')
  }

  #ask(
    address: string,
    request: EtcdRequest,
    onResponse: (response: EtcdResponse) => void,
    failed: (error: NetworkError) => void,
  ): void {
    if (this.#connections.established.has(address))
      this.#host.network.ask<Etcd>('etcd', address, request, onResponse, failed)
    else this.#connections.connect(address, () => this.#ask(address, request, onResponse, failed), failed)
  }

  /** Whether etcd responded to the last request, and no response is overdue. */
  get reachable(): boolean {
    return this.#isWell && (this.#owesSinceMs === undefined || this.#host.clock.nowMs() - this.#owesSinceMs < healthMs)
  }

  #nextAddress(): string {
    const nowMs = this.#host.clock.nowMs()
    const count = this.#addresses.length
    for (let tries = 0; tries < count; tries++) {
      const address = this.#addresses[this.#turn++ % count] ?? ''
      if ((this.#shunned.get(address) ?? 0) <= nowMs) return address
    }
    return this.#addresses[this.#turn++ % count] ?? ''
  }

  /** `failed` is called if etcd cannot be reached before the deadline, or if the connection breaks during a write. */
  call<R extends EtcdRequest>(
    request: R,
    done: (response: EtcdReply<R['type']>) => void,
    failed: (error: NetworkError) => void,
    deadlineMs = this.#host.clock.nowMs() + patienceMs,
  ): void {
    const { clock } = this.#host
    const startedMs = clock.nowMs()
    const address = this.#nextAddress()
    const again = (afterMs: number) => clock.after(afterMs, () => this.call(request, done, failed, deadlineMs))
    this.#owesSinceMs ??= startedMs
    this.#ask(
      address,
      request,
      (response) => {
        const { result } = response
        this.#isWell = result.type !== 'error' || (result.code !== 'Unavailable' && result.code !== 'DeadlineExceeded')
        this.#owesSinceMs = undefined
        if (!this.#isWell && request.type === 'range') {
          if (clock.nowMs() + rereadMs < deadlineMs) return again(rereadMs)
          return failed(new NetworkError('dial-timeout', 'context deadline exceeded'))
        }
        this.#metrics.countEtcd(request, clock.nowMs() - startedMs)
        done(response as unknown as EtcdReply<R['type']>)
      },
      (error) => {
        this.#isWell = false
        this.#connections.established.delete(address)
        this.#owesSinceMs = undefined
        if (this.#addresses.length > 1) this.#shunned.set(address, clock.nowMs() + shunMs)
        const mayRepeat = !wasSent(error) || request.type === 'range'
        if (mayRepeat && clock.nowMs() + retryMs < deadlineMs) again(this.#addresses.length > 1 ? rereadMs : retryMs)
        else failed(error)
      },
    )
  }

  watch(request: WatchRequest, onEvents: (response: EtcdWatchResponse) => void, onEnd: () => void): ClientStream<Etcd> {
    const address = this.#nextAddress()
    return this.#host.network.open<Etcd>('etcd', address, request, {
      onEvent: onEvents,
      onEnd: (error) => {
        if (error) this.#connections.established.delete(address)
        if (error && this.#addresses.length > 1) this.#shunned.set(address, this.#host.clock.nowMs() + shunMs)
        onEnd()
      },
    })
  }
}

function wasSent(error: NetworkError): boolean {
  return error.code !== 'refused' && error.code !== 'dial-timeout' && error.code !== 'unreachable'
}

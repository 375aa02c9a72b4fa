// What a request costs a container, and whether it waits. A cost that is only assumed fails no request until the user sets a load.

import { type Http, type HttpRequest, isAssumedRequest, knownFailureHeader } from '#workers/protocols/http.ts'
import type { MachineView, Meter, Protocol, ServerExchange } from '#workers/simulation/host.ts'
import type { CpuAccount } from './cpu-account.ts'

type Container = {
  readonly cpu: CpuAccount
  readonly standIn: unknown
  readonly names: { readonly pod: string }
}

const usualCpuMs = 0.3
/** A request that would wait longer is rejected. Generated traffic gives up after two seconds. */
const maxWaitMs = 1500
/** Work that nobody waits for is dropped beyond this, so that it cannot fill the queue. */
const maxUnawaitedMs = 1000
const allCores = Number.POSITIVE_INFINITY

export class RequestMeter implements Meter {
  knownCpuMs: number | undefined
  readonly #container: Container
  readonly #network: MachineView['network']

  constructor(container: Container, network: MachineView['network'], knownCpuMs: number | undefined) {
    this.#container = container
    this.#network = network
    this.knownCpuMs = knownCpuMs
  }

  admit(request: unknown, nowMs: number): number | undefined {
    const { cpu, standIn } = this.#container
    const { headers, load, line } = (request ?? {}) as Partial<HttpRequest> & { readonly line?: string }
    const count = load?.count ?? 1
    // The kernel accepts a bare connection by itself.
    const isFree = line === '' || (standIn && headers?.['user-agent']?.startsWith('kube-probe/'))
    if (isFree || count === 0 || this.knownCpuMs === 0) return 0
    const waitMs = cpu.waitMs(nowMs)
    const loadCpuMs =
      load?.target && this.#network.loadCpuMs?.(load.target, this.#container.names.pod, this.knownCpuMs, waitMs)
    const cpuMs = loadCpuMs || this.knownCpuMs || usualCpuMs
    if (!loadCpuMs && (isAssumedRequest(request) || (standIn && !this.knownCpuMs))) {
      const roomMs = ((maxUnawaitedMs - waitMs) * cpu.limitMillis) / 1000
      if (roomMs > 0) cpu.spend(Math.min(cpuMs * count, roomMs), nowMs, allCores)
      return 0
    }
    if (waitMs > maxWaitMs) return undefined
    const delayMs = cpu.spend(cpuMs, nowMs, allCores)
    if (count > 1) cpu.spend(cpuMs * (count - 1), nowMs, allCores)
    return delayMs
  }

  reject(exchange: ServerExchange<Protocol>): void {
    const { request } = exchange as ServerExchange<Http>
    if (request?.method === undefined) return exchange.end()
    const headers = {
      'content-type': 'text/plain; charset=utf-8',
      'content-length': '11',
      ...(isAssumedRequest(request) && { [knownFailureHeader]: 'true' }),
    }
    exchange.respond({ status: 503, headers, body: 'overloaded\n' })
  }
}

// The requests to one listener that wait for their CPU time. The server sees each when that time has been spent.
import type { Agenda, Timer } from './agenda.ts'
import type { Meter, Protocol, Server, ServerExchange } from './host.ts'

type Owner = { enter<T>(piece: (argument: T) => unknown, argument: T): void }

/** A request that takes less than this is served without delay. */
const noticeableMs = 1

export class RequestQueue {
  readonly #meter: Meter
  readonly #agenda: Agenda
  readonly #process: Owner
  #waiting: Map<() => void, Timer> | undefined

  constructor(meter: Meter, agenda: Agenda, process: Owner) {
    this.#meter = meter
    this.#agenda = agenda
    this.#process = process
  }

  accept(exchange: ServerExchange<Protocol>, server: Server<Protocol>): void {
    const { nowMs } = this.#agenda
    const delayMs = this.#meter.admit(exchange.request, nowMs)
    if (delayMs === undefined) return this.#process.enter((rejected) => this.#meter.reject(rejected), exchange)
    if (delayMs < noticeableMs) return this.#process.enter(server, exchange)
    const waiting = (this.#waiting ??= new Map())
    const serve = (): void => {
      waiting.delete(serve)
      if (!exchange.closed) this.#process.enter(server, exchange)
    }
    waiting.set(serve, this.#agenda.schedule(nowMs + delayMs, serve))
  }

  /** A server that closes its listener still finishes the requests that it has accepted, so it gets them now. */
  flush(): void {
    for (const [serve, timer] of this.#waiting ?? []) {
      timer.cancel()
      serve()
    }
  }
}

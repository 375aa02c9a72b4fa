// How much processor time a container has used: what its programs say they take, and what it costs to serve requests.
// A container with a limit gets no more than that; what it could not do in time it does later.

import type { Meter } from '#workers/simulation/host.ts'

/** Work that waits longer than this is not done at all. */
const maxOwedMs = 60_000

export class CpuAccount implements Meter {
  readonly requestMs: number
  #limitMillis: number
  #usedMs = 0
  #rateMillis: number
  #owedMs = 0
  #sinceMs: number
  #busyUntilMs = 0

  constructor(limitMillis: number, nowMs: number, idleMillis: number, requestMs: number) {
    this.requestMs = requestMs
    this.#limitMillis = limitMillis
    this.#sinceMs = nowMs
    this.#rateMillis = idleMillis
  }

  /** Milliseconds of processor time since the container began. */
  usedMs(nowMs: number): number {
    const { wanted, granted } = this.#unsettled(nowMs)
    this.#usedMs += granted
    this.#owedMs = Math.min(wanted - granted, maxOwedMs)
    this.#sinceMs = nowMs
    return this.#usedMs
  }

  /** Like `usedMs`, for observers: settling the account would change later readings. */
  peekMs(nowMs: number): number {
    return this.#usedMs + this.#unsettled(nowMs).granted
  }

  #unsettled(nowMs: number): { readonly wanted: number; readonly granted: number } {
    const elapsedMs = Math.max(0, nowMs - this.#sinceMs)
    const wanted = (this.#rateMillis / 1000) * elapsedMs + this.#owedMs
    const granted = this.#limitMillis > 0 ? Math.min(wanted, (this.#limitMillis / 1000) * elapsedMs) : wanted
    return { wanted, granted }
  }

  /** From now on so much is used all the time. */
  use(millis: number, nowMs: number): void {
    this.usedMs(nowMs)
    this.#rateMillis = millis
  }

  limit(millis: number, nowMs: number): void {
    this.usedMs(nowMs)
    this.#limitMillis = millis
  }

  /** Uses some time at once. Returns after how long that work is done: a processor does one thing after the other. */
  spend(ms: number, nowMs: number): number {
    this.#owedMs += ms
    const slowdown = this.#limitMillis > 0 && this.#limitMillis < 1000 ? 1000 / this.#limitMillis : 1
    this.#busyUntilMs = Math.max(this.#busyUntilMs, nowMs) + ms * slowdown
    return this.#busyUntilMs - nowMs
  }
}

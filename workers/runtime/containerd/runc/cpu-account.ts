// A container's CPU time, as Linux's cgroup controller grants it. Work below the quota of a period runs at full speed, and the rest
// waits for the next period. Reading the account never changes it.
//
// A container has steady use, such as that of a busy loop, and one queue of work, such as requests.
// Unlike Linux: all containers' periods start together, and a delay that was returned stands if the container's share changes later.

import { type CpuConsumer, type NodeCpu, periodMs } from './node-cpu.ts'

/** The counters of `cpu.stat`. */
export type CpuStat = { usedMs: number; periods: number; throttledPeriods: number; throttledMs: number }

type Ledger = CpuStat & {
  atMs: number
  queuedMs: number
  /** Of the queue's work, in the period of `atMs`. */
  spentMs: number
}

/** The kernel's smallest quota is 1 ms. */
const minLimitMillis = 10

export class CpuAccount implements CpuConsumer {
  weight = 1
  readonly #node: NodeCpu
  readonly #ledger: Ledger
  #limitMillis = Number.POSITIVE_INFINITY
  #shareMillis = Number.POSITIVE_INFINITY
  #rateMillis: number
  /** How many cores the queue's work can occupy. */
  #cores = 1
  /** The work that was queued in the period `#arrivalPeriod`. */
  #arrivedMs = 0
  #arrivalPeriod = 0

  constructor(node: NodeCpu, idleMillis: number, nowMs: number) {
    this.#node = node
    this.#rateMillis = idleMillis
    this.#ledger = { atMs: nowMs, queuedMs: 0, spentMs: 0, usedMs: 0, periods: 0, throttledPeriods: 0, throttledMs: 0 }
  }

  /** Infinity without a limit. */
  get limitMillis(): number {
    return this.#limitMillis
  }

  /** Since the container started. */
  stat(nowMs: number): CpuStat {
    return this.#advance({ ...this.#ledger }, nowMs)
  }

  usedMs(nowMs: number): number {
    return this.stat(nowMs).usedMs
  }

  /** Puts the container on its node, or resizes it. A limit of 0 is none. */
  configure(limitMillis: number, weight: number, nowMs: number): void {
    this.#advance(this.#ledger, nowMs)
    this.#limitMillis = limitMillis > 0 ? Math.max(limitMillis, minLimitMillis) : Number.POSITIVE_INFINITY
    this.weight = weight
    this.#node.add(this, nowMs)
  }

  /** Sets the steady use from now on. */
  use(millis: number, nowMs: number): void {
    this.#advance(this.#ledger, nowMs)
    this.#rateMillis = millis
    this.#node.divide(nowMs)
  }

  /** Its processes have ended. */
  close(nowMs: number): void {
    this.#advance(this.#ledger, nowMs)
    this.#rateMillis = this.#ledger.queuedMs = 0
    this.#node.remove(this, nowMs)
  }

  /** Queues work, and returns the delay until it is done. A server's requests can run on all `cores`, and a thread on one. */
  spend(ms: number, nowMs: number, cores = 1): number {
    this.#advance(this.#ledger, nowMs).queuedMs += ms
    this.#cores = Math.min(cores, this.#node.capacityMillis / 1000)
    const period = Math.floor(nowMs / periodMs)
    this.#arrivedMs = period === this.#arrivalPeriod ? this.#arrivedMs + ms : ms
    this.#arrivalPeriod = period
    this.#node.noteWork(ms, nowMs)
    return Math.max(ms, this.waitMs(nowMs))
  }

  /**
   * The delay until the queue is empty. With a quota of 10 ms and 25 ms queued at the start of a period, two periods pass and
   * then 5 ms: 205 ms.
   */
  waitMs(nowMs: number): number {
    const { queuedMs, spentMs } = this.#advance(this.#ledger, nowMs)
    const [quotaMs, speed] = [this.#queueQuotaMs, this.#speed]
    const restOfPeriodMs = periodEndMs(nowMs) - nowMs
    const laterMs = queuedMs - Math.min(Math.max(0, quotaMs - spentMs), restOfPeriodMs * speed)
    if (laterMs <= 0) return queuedMs / speed
    const perPeriodMs = Math.min(quotaMs, periodMs * speed)
    const wholePeriods = Math.ceil(laterMs / perPeriodMs) - 1
    return restOfPeriodMs + wholePeriods * periodMs + (laterMs - wholePeriods * perPeriodMs) / speed
  }

  demand(nowMs: number): { readonly steadyMillis: number; readonly queueMillis: number } {
    const { queuedMs } = this.#advance(this.#ledger, nowMs)
    const arrivedMs = this.#arrivalPeriod >= Math.floor(nowMs / periodMs) - 1 ? this.#arrivedMs : 0
    const steadyMillis = Math.min(this.#rateMillis, this.#limitMillis)
    const queueMillis = Math.min(Math.max(queuedMs, arrivedMs) / periodMs, this.#cores) * 1000
    return { steadyMillis, queueMillis: Math.min(queueMillis, this.#limitMillis - steadyMillis) }
  }

  setShare(millis: number, nowMs: number): void {
    this.#advance(this.#ledger, nowMs)
    this.#shareMillis = millis
  }

  get #steadyMillis(): number {
    return Math.min(this.#rateMillis, this.#limitMillis, this.#shareMillis)
  }

  /** What the queue gets of `millis`: whatever the steady use leaves, or half if the two compete. */
  #queuePart(millis: number): number {
    return Math.max(millis - this.#steadyMillis, millis / 2)
  }

  get #queueQuotaMs(): number {
    return (this.#queuePart(this.#limitMillis) * periodMs) / 1000
  }

  /** In cores. */
  get #speed(): number {
    return Math.min(this.#cores, this.#queuePart(this.#shareMillis) / 1000)
  }

  #advance(ledger: Ledger, nowMs: number): Ledger {
    const elapsedMs = nowMs - ledger.atMs
    if (elapsedMs <= 0) return ledger
    const steadyMillis = this.#steadyMillis
    const isLimited = this.#limitMillis < Number.POSITIVE_INFINITY
    const isSteadyThrottled = this.#rateMillis > this.#limitMillis && this.#limitMillis <= this.#shareMillis
    ledger.usedMs += (steadyMillis * elapsedMs) / 1000
    if (isLimited && steadyMillis > 0) ledger.periods += elapsedMs / periodMs
    if (isSteadyThrottled) {
      ledger.throttledPeriods += elapsedMs / periodMs
      ledger.throttledMs += elapsedMs * (1 - this.#limitMillis / this.#rateMillis)
    }
    // Work beyond this takes its time from the steady use, and adds nothing.
    const spareMs = ((Math.min(this.#limitMillis, this.#shareMillis) - steadyMillis) * periodMs) / 1000
    while (ledger.queuedMs > 0 && ledger.atMs < nowMs) {
      const { atMs, queuedMs, spentMs } = ledger
      const endMs = periodEndMs(atMs)
      const spanMs = Math.min(endMs, nowMs) - atMs
      const quotaLeftMs = Math.max(0, this.#queueQuotaMs - spentMs)
      const workMs = Math.min(queuedMs, quotaLeftMs, spanMs * this.#speed)
      ledger.usedMs += Math.min(spentMs + workMs, spareMs) - Math.min(spentMs, spareMs)
      if (isLimited && steadyMillis === 0 && spentMs === 0) ledger.periods++
      if (workMs === quotaLeftMs && workMs < queuedMs && !isSteadyThrottled) {
        ledger.throttledMs += spanMs - workMs / this.#speed
        if (endMs <= nowMs) ledger.throttledPeriods++
      }
      ledger.queuedMs -= workMs
      ledger.spentMs = endMs <= nowMs ? 0 : spentMs + workMs
      ledger.atMs = Math.min(endMs, nowMs)
    }
    if (periodEndMs(ledger.atMs) <= nowMs) ledger.spentMs = 0
    ledger.atMs = nowMs
    return ledger
  }
}

function periodEndMs(atMs: number): number {
  return (Math.floor(atMs / periodMs) + 1) * periodMs
}

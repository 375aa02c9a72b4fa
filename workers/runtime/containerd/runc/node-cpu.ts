// Divides a machine's cores among its containers. While they want more than there is, each gets a share by its weight, and what
// one does not need goes to the others. Shares follow steady use at once, and queued work one period later.
// What the containers have used beyond the machine's size meanwhile is taken from the next periods.

import type { MachineFacts, MachineView } from '#workers/simulation/host.ts'
import { systemCpuMillis } from '#workers/well-known/system-usage.ts'

/** The kubelet's default `cpuCFSQuotaPeriod`. */
export const periodMs = 100

const roundingMs = 0.001

export type CpuConsumer = {
  /** `cpu.weight`. */
  readonly weight: number
  /** What it would use within its limit. */
  demand(nowMs: number): { readonly steadyMillis: number; readonly queueMillis: number }
  usedMs(nowMs: number): number
  /** Infinity while the machine is not full. */
  setShare(millis: number, nowMs: number): void
}

/** A machine has new facts after each boot. */
const byBoot = new WeakMap<MachineFacts, NodeCpu>()

export function nodeCpuOf({ facts, network }: MachineView): NodeCpu {
  const cpu =
    byBoot.get(facts) ??
    new NodeCpu(facts.cpuMillis - systemCpuMillis, (atMs, task) => network.agenda.schedule(atMs, task, 0))
  byBoot.set(facts, cpu)
  return cpu
}

export class NodeCpu {
  readonly capacityMillis: number
  readonly #schedule: (atMs: number, task: () => void) => void
  /** With what each had used at `#dividedAtMs`. */
  readonly #consumers = new Map<CpuConsumer, number>()
  #dividedAtMs = 0
  #excessMs = 0
  #steadyMillis = 0
  #isFull = false
  #isScheduled = false
  /** The work that was queued in the period `#period`. */
  #workMs = 0
  #period = 0

  constructor(capacityMillis: number, schedule: (atMs: number, task: () => void) => void) {
    this.capacityMillis = capacityMillis
    this.#schedule = schedule
  }

  add(consumer: CpuConsumer, nowMs: number): void {
    this.#consumers.set(consumer, consumer.usedMs(nowMs))
    this.divide(nowMs)
  }

  remove(consumer: CpuConsumer, nowMs: number): void {
    this.#consumers.delete(consumer)
    this.divide(nowMs)
  }

  /** Sets no timer on a machine that has CPU to spare. */
  noteWork(ms: number, nowMs: number): void {
    const period = Math.floor(nowMs / periodMs)
    this.#workMs = period === this.#period ? this.#workMs + ms : ms
    this.#period = period
    if (this.#steadyMillis + (this.#workMs / periodMs) * 1000 > this.capacityMillis) this.#divideLater(nowMs)
  }

  /** With 2000m, and weights of 10, 10 and 20 that want 200m, 4000m and 4000m, the last two get 600m and 1200m. */
  divide(nowMs: number): void {
    const wants = [...this.#consumers.keys()].map((consumer) => {
      const { steadyMillis, queueMillis } = consumer.demand(nowMs)
      return { consumer, steadyMillis, millis: steadyMillis + queueMillis }
    })
    this.#steadyMillis = wants.reduce((sum, one) => sum + one.steadyMillis, 0)
    const wasFull = this.#isFull
    let freeMillis = this.capacityMillis - this.#repaidMillis(nowMs)
    this.#isFull = wants.reduce((sum, one) => sum + one.millis, 0) > freeMillis
    if (!this.#isFull && !wasFull) return
    let weights = wants.reduce((sum, one) => sum + one.consumer.weight, 0)
    wants.sort((a, b) => a.millis / a.consumer.weight - b.millis / b.consumer.weight)
    for (const { consumer, millis } of wants) {
      if (millis / consumer.weight > freeMillis / weights) break
      freeMillis -= millis
      weights -= consumer.weight
    }
    const millisPerWeight = this.#isFull ? freeMillis / weights : Number.POSITIVE_INFINITY
    for (const { consumer } of wants) consumer.setShare(millisPerWeight * consumer.weight, nowMs)
    const isChanging = this.#excessMs > 0 || wants.some((one) => one.millis > one.steadyMillis)
    if (this.#isFull && isChanging) this.#divideLater(nowMs)
  }

  #repaidMillis(nowMs: number): number {
    let excessMs = this.#excessMs - (this.capacityMillis * (nowMs - this.#dividedAtMs)) / 1000
    for (const [consumer, earlierMs] of this.#consumers) {
      const usedMs = consumer.usedMs(nowMs)
      excessMs += usedMs - earlierMs
      this.#consumers.set(consumer, usedMs)
    }
    this.#dividedAtMs = nowMs
    this.#excessMs = excessMs > roundingMs ? excessMs : 0
    return Math.min((this.#excessMs / periodMs) * 1000, this.capacityMillis / 2)
  }

  #divideLater(nowMs: number): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    const atMs = (Math.floor(nowMs / periodMs) + 1) * periodMs
    this.#schedule(atMs, () => {
      this.#isScheduled = false
      this.divide(atMs)
    })
  }
}

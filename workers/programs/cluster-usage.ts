// What all programs of one cluster have used. It bounds their real cost, however many replicas there are.
import type { Host } from '../simulation/host.ts'
import { limits } from './limits.ts'

const byCluster = new WeakMap<object, ClusterUsage>()

/** Each overdraft of this size adds one to the slowdown. */
const overdraftStepMs = 200

export class ClusterUsage {
  fileBytes = 0
  /** Those that have been reported. */
  readonly interruptions = new Set<string>()
  readonly #heaps = new Map<Host, number>()
  #creditMs: number = limits.burstCpuMs
  #refilledAtMs = 0

  static of(host: Host): ClusterUsage {
    // A cluster has one set of choices.
    const usage = byCluster.get(host.choices) ?? new ClusterUsage()
    byCluster.set(host.choices, usage)
    return usage
  }

  /** Returns the total of all running programs. */
  setHeap(host: Host, bytes: number): number {
    this.#heaps.set(host, bytes)
    let total = 0
    for (const [other, heapBytes] of this.#heaps) {
      if (other.alive) total += heapBytes
      else this.#heaps.delete(other)
    }
    return total
  }

  /**
   * Returns how many times longer the work takes than usual. The factor grows until the programs together do no more than the
   * sustained limit allows: four that are always busy end up eight times slower, and each still uses a whole core.
   */
  spendCpu(ms: number, nowMs: number): number {
    const refillMs = ((nowMs - this.#refilledAtMs) / 1000) * limits.sustainedCpuMs
    this.#refilledAtMs = nowMs
    this.#creditMs = Math.min(limits.burstCpuMs, this.#creditMs + refillMs) - ms
    return 1 + Math.max(0, -this.#creditMs) / overdraftStepMs
  }
}

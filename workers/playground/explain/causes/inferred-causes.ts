// Infers the causes that no message carries. A failed machine sends nothing, so a timer, not the fault, wakes the node
// controller. Its decisions are attributed to that fault.
import type { TraceRecord } from '#workers/simulation/trace.ts'

const maxEntries = 10_000

export class InferredCauses {
  /** By machine name: the latest record that could explain missing heartbeats. */
  readonly #broken = new Map<string, number>()
  /** By node name: the latest decision that it is unreachable, and below, its latest taint. */
  readonly #silent = new Map<string, number>()
  readonly #tainted = new Map<string, number>()

  readonly #causes = new Map<number, number>()

  /** The inferred cause of a record, or 0. */
  causeOf(record: number): number {
    return this.#causes.get(record) ?? 0
  }

  /** Processes the next record, and returns its inferred cause. */
  see(record: TraceRecord): number {
    const cause = this.#find(record)
    if (cause !== 0) remember(this.#causes, record.id, cause)
    return cause
  }

  #find(record: TraceRecord): number {
    switch (record.type) {
      case 'machine':
        if (record.change === 'off') remember(this.#broken, record.machine, record.id)
        return 0
      case 'link':
        if (record.change !== 'mended') remember(this.#broken, record.from, record.id)
        return 0
      case 'process':
        if (record.program === 'kubelet' && record.change !== 'started')
          remember(this.#broken, record.machine, record.id)
        return 0
      case 'decision':
        return record.about ? this.#seeDecision(record, record.about.name) : 0
      default:
        return 0
    }
  }

  #seeDecision(record: Extract<TraceRecord, { type: 'decision' }>, name: string): number {
    if (record.decision === 'nodeSilent') {
      remember(this.#silent, name, record.id)
      return this.#broken.get(name) ?? 0
    }
    if (record.decision === 'taint') {
      remember(this.#tainted, name, record.id)
      return record.cause === 0 ? (this.#silent.get(name) ?? 0) : 0
    }
    if (record.decision !== 'evict' || record.cause !== 0) return 0
    const node = /the node (\S+) has taints/.exec(String((record.detail as { why?: unknown } | null)?.why ?? ''))?.[1]
    return this.#tainted.get(node ?? '') ?? 0
  }
}

function remember<Key>(map: Map<Key, number>, key: Key, id: number): void {
  map.delete(key)
  map.set(key, id)
  const [oldest] = map.keys()
  if (map.size > maxEntries && oldest !== undefined) map.delete(oldest)
}

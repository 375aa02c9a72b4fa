// Keeps the records that a user or a fault caused after background activity has evicted them from the trace. A ring buffer.
import type { Trace, TraceRecord } from '#workers/simulation/trace.ts'

export class CauseArchive {
  readonly #trace: Pick<Trace, 'find'>
  /** Ordered by ID for binary search. There is no index, because nearly all records are stored and never looked up. */
  readonly #ring: TraceRecord[] = []
  readonly #capacity: number
  #count = 0

  constructor(trace: Pick<Trace, 'find'>, capacity = 2 ** 15) {
    this.#trace = trace
    this.#capacity = capacity
  }

  /** Stores a record that a user action or a fault caused. */
  keep(record: TraceRecord): void {
    this.#ring[this.#count++ % this.#capacity] = record
  }

  find(id: number): TraceRecord | undefined {
    return this.#trace.find(id) ?? this.#findKept(id)
  }

  /** The stored records, oldest first. */
  *records(): Generator<TraceRecord> {
    for (let at = this.#count - this.#ring.length; at < this.#count; at++) yield this.#at(at)
  }

  #findKept(id: number): TraceRecord | undefined {
    let [low, high] = [this.#count - this.#ring.length, this.#count]
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      const record = this.#at(middle)
      if (record.id === id) return record
      if (record.id > id) high = middle
      else low = middle + 1
    }
    return undefined
  }

  #at(count: number): TraceRecord {
    return this.#ring[count % this.#capacity] as TraceRecord
  }
}

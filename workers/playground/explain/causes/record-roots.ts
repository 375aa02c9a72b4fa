// Maps each trace record to the user's input that caused it. Older records are evicted, and map to 0.
import type { TraceRecord } from '#workers/simulation/trace.ts'

export class RecordRoots {
  readonly #ids: Int32Array
  readonly #roots: Int32Array
  readonly #mask: number

  /** Remembers the newest 2^`bits` records. */
  constructor(bits = 17) {
    this.#ids = new Int32Array(1 << bits)
    this.#roots = new Int32Array(1 << bits)
    this.#mask = (1 << bits) - 1
  }

  /** Adds a record and returns its root: the ID of an input, or 0 for background activity. */
  add(record: TraceRecord, cause: number = record.cause): number {
    const root = record.type === 'input' ? record.id : this.of(cause)
    this.#ids[record.id & this.#mask] = record.id
    this.#roots[record.id & this.#mask] = root
    return root
  }

  of(id: number): number {
    return this.#ids[id & this.#mask] === id ? (this.#roots[id & this.#mask] ?? 0) : 0
  }
}

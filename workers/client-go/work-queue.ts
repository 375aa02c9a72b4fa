// A deduplicating work queue. Like client-go/util/workqueue.
//
// A key is queued at most once, and is processed by at most one worker at a time. A key that is added while it is being
// processed is queued again when the worker is done. Each key carries the trace cause under which it was added.
import type { Timer } from '../simulation/agenda.ts'
import type { Host, Signal } from '../simulation/host.ts'

const baseDelayMs = 5
const maxDelayMs = 1_000_000

export class WorkQueue {
  readonly name: string
  readonly #host: Host
  readonly #dirty = new Map<string, number>()
  readonly #processing = new Set<string>()
  readonly #failures = new Map<string, number>()
  readonly #later = new Map<string, Timer>()
  readonly #waiters: Signal[] = []
  #queue: string[] = []
  #head = 0

  constructor(host: Host, name: string) {
    this.#host = host
    this.name = name
  }

  /** The number of queued keys. */
  get length(): number {
    return this.#queue.length - this.#head
  }

  /** The keys that are being processed. */
  get inHand(): ReadonlySet<string> {
    return this.#processing
  }

  /** Adds a key. The latest cause wins, but an add without a cause, such as a periodic one, keeps the earlier cause. */
  add(key: string): void {
    const known = this.#dirty.get(key)
    this.#dirty.set(key, this.#host.cause || known || 0)
    if (known === undefined && !this.#processing.has(key)) this.#push(key)
  }

  /** Adds a key after a delay. If the key is already waiting, the earlier deadline wins. */
  addAfter(key: string, delayMs: number): void {
    if (delayMs <= 0) return this.add(key)
    const { clock } = this.#host
    const pending = this.#later.get(key)
    if (pending && pending.atMs <= clock.nowMs() + delayMs) return
    pending?.cancel()
    this.#later.set(
      key,
      clock.after(delayMs, () => {
        this.#later.delete(key)
        this.add(key)
      }),
    )
  }

  /** Adds a key with exponential backoff: 5 ms, doubled for each failure, up to 1,000 s. */
  addRateLimited(key: string): void {
    const failures = this.#failures.get(key) ?? 0
    this.#failures.set(key, failures + 1)
    this.addAfter(key, Math.min(maxDelayMs, baseDelayMs * 2 ** failures))
  }

  retries(key: string): number {
    return this.#failures.get(key) ?? 0
  }

  /** Resets the backoff of a key. */
  forget(key: string): void {
    this.#failures.delete(key)
  }

  /** Waits for the next key, and makes its cause the current one. The caller must call `done`. */
  async get(): Promise<string> {
    while (this.length === 0) {
      const signal = this.#host.signal()
      this.#waiters.push(signal)
      await signal.wait()
    }
    const key = this.#queue[this.#head++] as string
    if (this.#head > 1024 && this.#head * 2 > this.#queue.length) {
      this.#queue = this.#queue.slice(this.#head)
      this.#head = 0
    }
    this.#host.cause = this.#dirty.get(key) ?? 0
    this.#dirty.delete(key)
    this.#processing.add(key)
    return key
  }

  /** Marks a key as processed. It is requeued if it was added in the meantime. */
  done(key: string): void {
    this.#processing.delete(key)
    if (this.#dirty.has(key)) this.#push(key)
  }

  #push(key: string): void {
    this.#queue.push(key)
    this.#waiters.shift()?.notify()
  }
}

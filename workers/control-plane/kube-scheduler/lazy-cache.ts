// A lazily loaded part of the scheduler with its own informers. It is loaded, and its informers are synced, when the
// first pod needs it.

import type { InformerFactory } from '../../client-go/informer-factory.ts'
import type { Host } from '../../simulation/host.ts'
import { keepCause } from '../../simulation/keep-cause.ts'

export class LazyCache<T> {
  readonly #host: Host
  readonly #informers: InformerFactory
  readonly #code: () => Promise<T>
  readonly #waiting: (() => void)[] = []
  #part: T | undefined

  constructor(host: Host, informers: InformerFactory, code: () => Promise<T>) {
    this.#host = host
    this.#informers = informers
    this.#code = code
  }

  /** Undefined until it is needed for the first time. */
  get part(): T | undefined {
    return this.#part
  }

  /** Calls `run` once the part is loaded and its informers have synced. */
  whenReady(run: () => void): void {
    if (this.#waiting.push(keepCause(this.#host, run)) > 1) return
    this.#host.spawn(async () => {
      const part = await this.#host.load(this.#code)
      this.#informers.start()
      await this.#informers.waitForSync()
      this.#part = part
      for (const waiting of this.#waiting.splice(0)) waiting()
    })
  }
}

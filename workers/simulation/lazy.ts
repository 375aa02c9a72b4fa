// A lazily loaded part of a program. It loads on first use, and is available synchronously afterwards. Each process has
// its own instance, so a run never depends on which modules another process or run has already loaded.
import type { Host } from './host.ts'

export class Lazy<T> {
  readonly #host: Host
  readonly #code: () => Promise<T>
  #part: T | undefined

  /** `new Lazy(host, () => import('./job-sync.ts'))` */
  constructor(host: Host, code: () => Promise<T>) {
    this.#host = host
    this.#code = code
  }

  /** Calls `act` with the part: synchronously if it is loaded, and otherwise later in the same virtual instant. */
  use(act: (part: T) => void): void {
    if (this.#part !== undefined) return act(this.#part)
    this.#host.spawn(async () => act(await this.get()))
  }

  /** Returns the part, or a promise of it while it is not loaded. */
  get(): T | Promise<T> {
    return this.#part ?? this.#fetch()
  }

  async #fetch(): Promise<T> {
    this.#part = await this.#host.load(this.#code)
    return this.#part
  }
}

// Lazily loads the parts of the server that few clusters need. Each part is keyed by its import function.
import type { Host } from '../../simulation/host.ts'
import { Lazy } from '../../simulation/lazy.ts'
import { Pause } from './admission/admission.ts'

export class LazyParts {
  readonly #host: Host
  readonly #present = new Map<() => Promise<unknown>, unknown>()

  constructor(host: Host) {
    this.#host = host
  }

  /**
   * Returns the part if it is loaded. Otherwise it throws `Pause`, and the request is retried once the part has loaded.
   */
  need<T>(code: () => Promise<T>): T {
    if (this.#present.has(code)) return this.#present.get(code) as T
    throw new Pause((resume) => this.use(code, resume))
  }

  /** Calls `goOn` with the part, synchronously if it is already loaded. */
  use<T>(code: () => Promise<T>, goOn: (part: T) => void): void {
    if (this.#present.has(code)) return goOn(this.#present.get(code) as T)
    new Lazy(this.#host, code).use((part) => {
      this.#present.set(code, part)
      goOn(part)
    })
  }
}

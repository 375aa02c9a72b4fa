import { awaitEvent, type Handle, nextTick } from './event-loop.ts'
import { call, invalidType } from './system.ts'

type Callback = (...args: unknown[]) => void

const byNumber = new Map<unknown, Timeout>()

class Timeout {
  readonly #run: () => void
  readonly #delayMs: number
  readonly #repeats: boolean
  #handle: Handle | undefined
  #number: number | undefined
  #isReferenced = true

  constructor(callback: Callback, args: unknown[], delayMs: number, repeats = false) {
    if (typeof callback !== 'function') throw invalidType('callback', 'function', callback)
    this.#run = () => callback.apply(this, args)
    this.#delayMs = delayMs
    this.#repeats = repeats
    this.refresh()
  }

  refresh(): this {
    this.#handle?.close()
    this.#handle = awaitEvent(
      (id) => call(this.#repeats ? 'tick' : 'timer', id, this.#delayMs),
      () => {
        if (this.#repeats) this.refresh()
        else this.close()
        this.#run()
      },
    ).keepAlive(this.#isReferenced)
    return this
  }

  close(): this {
    this.#handle?.close()
    byNumber.delete(this.#number)
    return this
  }

  ref(): this {
    this.#handle?.keepAlive((this.#isReferenced = true))
    return this
  }

  unref(): this {
    this.#handle?.keepAlive((this.#isReferenced = false))
    return this
  }

  hasRef(): boolean {
    return this.#isReferenced
  }

  [Symbol.toPrimitive](): number | undefined {
    byNumber.set((this.#number ??= this.#handle?.id), this)
    return this.#number
  }
}

const delayOf = (ms: number): number => (ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1)

function clear(timer: unknown): void {
  const found = timer instanceof Timeout ? timer : byNumber.get(Number(timer))
  found?.close()
}

export const timers = {
  setTimeout: (callback: Callback, ms: number, ...args: unknown[]): object => new Timeout(callback, args, delayOf(ms)),
  setInterval: (callback: Callback, ms: number, ...args: unknown[]): object =>
    new Timeout(callback, args, delayOf(ms), true),
  setImmediate: (callback: Callback, ...args: unknown[]): object => new Timeout(callback, args, 0),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
}

export function throwLater(error: unknown): void {
  nextTick(() => {
    throw error
  })
}

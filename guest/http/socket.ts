import { EventEmitter } from 'node:events'
import { unsupported } from '../core/system.ts'

/** The connection of one request. It has addresses and can be closed, but carries no bytes. */
export class Socket extends EventEmitter {
  readable = true
  writable = true
  destroyed = false
  #timer: NodeJS.Timeout | undefined

  destroy(): this {
    if (this.destroyed) return this
    this.destroyed = true
    this.readable = this.writable = false
    clearTimeout(this.#timer)
    this.emit('close')
    return this
  }

  end(): this {
    return this.destroy()
  }

  write(): never {
    return unsupported('Writing to a socket')
  }

  setTimeout(ms: number, callback?: () => void): this {
    clearTimeout(this.#timer)
    this.#timer = ms > 0 && !this.destroyed ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined
    return callback ? this.once('timeout', callback) : this
  }

  /** Restarts the timeout. */
  touch(): void {
    this.#timer?.refresh()
  }

  setKeepAlive(): this {
    return this
  }

  setNoDelay(): this {
    return this
  }
}

// The headers and the body of a request or a response. The network carries whole messages, so nothing leaves before `end`.
import { Stream } from 'node:stream'
import { toBytes, toText } from '../core/natives.ts'
import { codedError, invalidType } from '../core/system.ts'
import type { Socket } from './socket.ts'

export type HeaderValue = string | number | readonly string[]

export abstract class OutgoingMessage extends Stream {
  readonly socket: Socket
  readonly connection: Socket
  writable = true
  headersSent = false
  finished = false
  writableEnded = false
  writableFinished = false
  readonly #headers = new Map<string, HeaderValue>()
  #body = ''

  constructor(socket: Socket) {
    super()
    this.socket = this.connection = socket
  }

  /** `framing` is the header that says how long the body is, unless the program has set one. */
  protected abstract _transmit(headers: string, framing: string, body: string): void

  get destroyed(): boolean {
    return this.socket.destroyed
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this.headersSent)
      throw codedError('ERR_HTTP_HEADERS_SENT', 'Cannot set headers after they are sent to the client')
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name))
      throw codedError('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`, TypeError)
    if (value === undefined)
      throw codedError('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`, TypeError)
    if (/[^\t -~\x80-\xff]/.test(`${value}`))
      throw codedError('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`, TypeError)
    this.#headers.set(name.toLowerCase(), value)
    return this
  }

  appendHeader(name: string, value: HeaderValue): this {
    return this.setHeader(name, [this.getHeader(name) ?? [], value].flat().map(String))
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase())
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase())
  }

  removeHeader(name: string): void {
    this.#headers.delete(name.toLowerCase())
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()]
  }

  getHeaders(): object {
    return Object.setPrototypeOf(Object.fromEntries(this.#headers), null)
  }

  flushHeaders(): void {
    this.headersSent = true
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.socket.setTimeout(ms)
    return callback ? this.once('timeout', callback) : this
  }

  destroy(): this {
    this.socket.destroy()
    return this
  }

  write(chunk: unknown, ...rest: unknown[]): boolean {
    this.#append(chunk, rest[0])
    const callback = rest.at(-1)
    if (typeof callback === 'function') process.nextTick(callback)
    return true
  }

  end(...args: unknown[]): this {
    if (typeof args.at(-1) === 'function') this.once('finish', args.pop() as () => void)
    const isChunked = this.headersSent
    if (args[0]) this.#append(args[0], args[1])
    if (this.finished) return this
    this.flushHeaders()
    this.finished = this.writableEnded = true
    if (this.destroyed) return this
    let headers = ''
    for (const [name, value] of this.#headers)
      headers += `${name}: ${Array.isArray(value) ? value.join(', ') : value}\n`
    const framing = this.hasHeader('content-length')
      ? ''
      : isChunked
        ? 'transfer-encoding: chunked'
        : `content-length: ${toBytes(this.#body).byteLength}`
    this._transmit(headers, framing, this.#body)
    this.#body = ''
    process.nextTick(() => {
      this.writableFinished = true
      this.emit('finish')
    })
    return this
  }

  #append(chunk: unknown, encoding: unknown): void {
    if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
      throw invalidType('chunk', 'string or an instance of Buffer or Uint8Array', chunk)
    if (this.destroyed) return
    if (this.finished) {
      const error = codedError('ERR_STREAM_WRITE_AFTER_END', 'write after end')
      return process.nextTick(() => this.emit('error', error))
    }
    this.flushHeaders()
    this.#body += toText(
      typeof chunk === 'string' && typeof encoding === 'string'
        ? Buffer.from(chunk, encoding as BufferEncoding)
        : chunk,
    )
  }
}

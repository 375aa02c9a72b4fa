// Headers, Request and Response. Unlike on the web, a body is a Node.js stream that also has a reader.
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { missingMembers } from '../core/system.ts'

export type Init = {
  readonly method?: string
  readonly headers?: object | undefined
  readonly body?: unknown
  readonly signal?: AbortSignal | undefined
  readonly redirect?: string
  readonly status?: number | undefined
  readonly statusText?: string | undefined
}

export class Headers extends Map<string, string> {
  constructor(init: object = {}) {
    super()
    for (const [name, value] of Symbol.iterator in init ? (init as Headers) : Object.entries(init))
      this.append(name, value)
  }

  append(name: string, value: string): void {
    this.set(name, this.has(name) ? `${this.get(name)}, ${value}` : value)
  }

  override set(name: string, value: string): this {
    return super.set(name.toLowerCase(), `${value}`.trim())
  }

  override get(name: string): string {
    return (super.get(name.toLowerCase()) ?? null) as string
  }

  override has(name: string): boolean {
    return super.has(name.toLowerCase())
  }

  override delete(name: string): boolean {
    return super.delete(name.toLowerCase())
  }
}

function withReader(stream: Readable): Readable {
  const cancel = async (): Promise<void> => void stream.destroy()
  const getReader = (): object => {
    const chunks = stream[Symbol.asyncIterator]()
    return { read: () => chunks.next(), cancel, releaseLock: () => {} }
  }
  return Object.assign(stream, webStreamMembers, { cancel, getReader })
}
const webStreamMembers = missingMembers('ReadableStream', 'pipeThrough pipeTo tee')

class Body {
  readonly headers: Headers
  bodyUsed = false
  #source: Buffer | Readable | null

  constructor(body: unknown, headers: object | undefined) {
    this.headers = new Headers(headers)
    if (body === undefined || body === null) this.#source = null
    else if (body instanceof Readable) this.#source = body
    else if (body instanceof Uint8Array || body instanceof ArrayBuffer) this.#source = Buffer.from(body as Uint8Array)
    else {
      this.#source = Buffer.from(`${body}`)
      const type =
        typeof body === 'object' && body instanceof URLSearchParams ? 'application/x-www-form-urlencoded' : 'text/plain'
      if (!this.headers.has('content-type')) this.headers.set('content-type', `${type};charset=UTF-8`)
    }
  }

  get body(): Readable | null {
    if (Buffer.isBuffer(this.#source)) this.#source = Readable.from(this.#source)
    return this.#source && withReader(this.#source)
  }

  async bytes(): Promise<Buffer> {
    if (this.bodyUsed) throw new TypeError('Body is unusable: Body has already been read')
    this.bodyUsed = this.#source !== null
    return this.#source instanceof Readable ? buffer(this.#source) : (this.#source ?? Buffer.alloc(0))
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer
  }

  async text(): Promise<string> {
    return (await this.bytes()).toString()
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text())
  }
}
Object.assign(Body.prototype, missingMembers('Response', 'blob clone formData'))

export class Request extends Body {
  readonly url: string
  readonly method: string
  readonly redirect: string
  readonly signal: AbortSignal | undefined

  constructor(input: unknown, init: Init = {}) {
    const {
      method = 'GET',
      headers,
      body,
      redirect = 'follow',
      signal,
    }: Init = { ...(input instanceof Request && { ...input, body: input.body }), ...init }
    super(body, headers)
    this.url = input instanceof Request ? input.url : `${input}`
    this.method = method.toUpperCase()
    this.redirect = redirect
    this.signal = signal
    if (body && /^(GET|HEAD)$/.test(this.method)) throw new TypeError('Request with GET/HEAD method cannot have body.')
  }
}

export class Response extends Body {
  readonly status: number
  readonly statusText: string
  readonly ok: boolean

  constructor(body?: unknown, { headers, status = 200, statusText = '' }: Init = {}) {
    super(body, headers)
    this.status = status
    this.statusText = statusText
    this.ok = status >= 200 && status < 300
  }
}

import statusCodes from 'statuses/codes.json'
import { call, codedError } from '../core/system.ts'
import type { IncomingMessage } from './incoming-message.ts'
import { type HeaderValue, OutgoingMessage } from './outgoing-message.ts'

export const STATUS_CODES: Readonly<Record<number, string>> = statusCodes

type Request = IncomingMessage & { readonly method: string }

export class ServerResponse extends OutgoingMessage {
  statusCode = 200
  statusMessage: string | undefined
  sendDate = true
  readonly req: Request
  readonly #handle: number
  #sentStatus = 0

  constructor(request: Request, handle: number) {
    super(request.socket)
    this.req = request
    this.#handle = handle
  }

  writeHead(status: number, ...rest: unknown[]): this {
    if (this.headersSent)
      throw codedError('ERR_HTTP_HEADERS_SENT', 'Cannot write headers after they are sent to the client')
    if (!(status >= 100 && status <= 999))
      throw codedError('ERR_HTTP_INVALID_STATUS_CODE', `Invalid status code: ${status}`, RangeError)
    this.statusCode = this.#sentStatus = status | 0
    this.statusMessage = typeof rest[0] === 'string' ? rest[0] : (this.statusMessage ?? STATUS_CODES[status])
    const given = rest.find((one) => typeof one === 'object') ?? {}
    const flat = (Array.isArray(given) ? given : Object.entries(given)).flat()
    for (let at = 0; at < flat.length; at += 2) this.setHeader(flat[at], flat[at + 1] as HeaderValue)
    if (`${this.getHeader('content-type')}`.includes('event-stream'))
      call('noEffect', 'Sending part of a response before its end')
    this.headersSent = true
    return this
  }

  writeHeader(status: number, ...rest: unknown[]): this {
    return this.writeHead(status, ...rest)
  }

  override flushHeaders(): void {
    if (!this.headersSent) this.writeHead(this.statusCode)
  }

  protected _transmit(headers: string, framing: string, body: string): void {
    const status = this.#sentStatus
    const hasBody = this.req.method !== 'HEAD' && status !== 204 && status !== 304
    const date = this.sendDate && !this.hasHeader('date') ? `date: ${new Date().toUTCString()}\n` : ''
    call('respond', this.#handle, status, headers + date + (hasBody ? framing : ''), hasBody ? body : '')
  }
}

import { Readable } from 'node:stream'
import { toBytes } from '../core/natives.ts'
import type { Socket } from './socket.ts'

export class IncomingMessage extends Readable {
  readonly socket: Socket
  readonly connection: Socket
  readonly headers: Record<string, string | string[]>
  readonly httpVersion = '1.1'
  readonly httpVersionMajor = 1
  readonly httpVersionMinor = 1
  complete = false
  aborted = false

  constructor(socket: Socket, headers: Readonly<Record<string, string>> = {}) {
    super()
    this.socket = this.connection = socket
    const cookies = headers['set-cookie']
    this.headers = cookies ? { ...headers, 'set-cookie': cookies.split(/, (?=[^;, ]+=)/) } : headers
  }

  get rawHeaders(): string[] {
    return Object.entries(this.headers).flatMap(([name, value]) => [name, `${value}`])
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.socket.setTimeout(ms, callback)
    return this
  }

  override _read(): void {}

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (!this.readableEnded) {
      this.aborted = true
      this.emit('aborted')
      this.socket.destroy()
    }
    done(this.listenerCount('error') > 0 ? error : null)
  }
}

export function receive(message: IncomingMessage, text: string, isLast: boolean): void {
  message.complete = isLast
  if (text !== '') message.push(Buffer.from(toBytes(text)))
  if (isLast) message.push(null)
}

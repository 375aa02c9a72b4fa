// Reads a stream by lines. There is no line editing.
import { EventEmitter } from 'node:events'
import { Readable, type Writable } from 'node:stream'
import { StringDecoder } from 'node:string_decoder'
import { missingMembers } from '../core/system.ts'

type Options = { readonly input: Readable; readonly output?: Writable | undefined; readonly prompt?: string }

class Interface extends EventEmitter {
  readonly #options: Options
  #isClosed = false

  constructor(options: Options) {
    super()
    this.#options = options
    const decoder = new StringDecoder()
    let partial = ''
    options.input.on('data', (chunk: string | Buffer) => {
      const lines = (partial + (typeof chunk === 'string' ? chunk : decoder.write(chunk))).split('\n')
      partial = lines.pop() ?? ''
      for (const line of lines) this.emit('line', line.endsWith('\r') ? line.slice(0, -1) : line)
    })
    options.input.on('error', (error) => this.emit('error', error))
    options.input.on('end', () => {
      if (partial !== '') this.emit('line', partial)
      this.close()
    })
  }

  prompt(): void {
    this.#options.output?.write(this.#options.prompt ?? '> ')
  }

  question(text: string, onAnswer: (line: string) => void): void {
    this.#options.output?.write(text)
    this.once('line', onAnswer)
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#options.input.pause()
    this.emit('close')
  }

  [Symbol.asyncIterator](): AsyncIterator<string> {
    const lines = new Readable({ objectMode: true, read: () => {} })
    this.on('line', (line) => lines.push(line))
      .on('close', () => lines.push(null))
      .on('error', (error) => lines.destroy(error))
    return lines[Symbol.asyncIterator]()
  }
}

export default {
  ...missingMembers('readline', 'clearLine cursorTo emitKeypressEvents moveCursor'),
  Interface,
  createInterface: (input: Options | Readable, output?: Writable): Interface =>
    new Interface('input' in input ? input : { input, output }),
}

import { StringDecoder } from 'node:string_decoder'
import { toBytes } from '../core/natives.ts'
import { unsupported } from '../core/system.ts'

class TextEncoder {
  readonly encoding = 'utf-8'

  encode(text = ''): Uint8Array {
    return new Uint8Array(toBytes(`${text}`.toWellFormed()))
  }
}

class TextDecoder {
  readonly encoding: BufferEncoding
  #decoder: StringDecoder | undefined

  constructor(label = 'utf-8') {
    this.encoding = Buffer.isEncoding(label) ? label : unsupported(`The encoding ${label}`)
  }

  decode(bytes: Uint8Array = new Uint8Array(), { stream = false } = {}): string {
    const isFirst = !this.#decoder
    const decoder = this.#decoder ?? new StringDecoder(this.encoding)
    this.#decoder = stream ? decoder : undefined
    const text = decoder[stream ? 'write' : 'end'](Buffer.from(bytes))
    return isFirst && text.startsWith('\ufeff') ? text.slice(1) : text
  }
}

export default { TextDecoder, TextEncoder }

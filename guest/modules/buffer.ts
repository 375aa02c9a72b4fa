// The package `buffer`, with base64url. Its loops over bytes are slow in an interpreter, so the common ones are native.
import library from 'buffer/index.js'
import { toBytes, toText } from '../core/natives.ts'

const Bytes = library.Buffer as unknown as typeof Buffer
const { from, byteLength, isEncoding } = Bytes
const { toString: encode, fill } = Bytes.prototype as Buffer
const nativeEncodings: Readonly<Record<string, string>> = {
  utf8: 'utf8',
  'utf-8': 'utf8',
  latin1: 'latin1',
  binary: 'latin1',
  hex: 'hex',
  base64: 'base64',
  base64url: 'base64',
}
const nativeEncoding = (name: unknown): string | undefined => nativeEncodings[`${name || 'utf8'}`.toLowerCase()]

Object.assign(Bytes, {
  from(value: unknown, ...rest: unknown[]): Buffer {
    const native = nativeEncoding(rest[0])
    if (typeof value !== 'string' || !native) return Reflect.apply(from, Bytes, [value, ...rest])
    return Object.setPrototypeOf(new Uint8Array(toBytes(value.toWellFormed(), native)), Bytes.prototype)
  },
  byteLength: (value: string, encoding?: BufferEncoding): number =>
    typeof value === 'string' ? Bytes.from(value, encoding).length : byteLength(value),
  isEncoding: (name: string): boolean => name === 'base64url' || isEncoding(name),
})

Object.assign(Bytes.prototype, {
  toString(this: Buffer, encoding?: BufferEncoding, start?: number, end?: number): string {
    const native = nativeEncoding(encoding)
    if (!native) return encode.call(this, encoding, start, end)
    const text = toText(start || end !== undefined ? this.subarray(start, end) : this, native).toWellFormed()
    return encoding === 'base64url' ? text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') : text
  },
  fill(this: Buffer, value: unknown, ...rest: unknown[]): Buffer {
    const byte = typeof value === 'string' && /^[ -~]$/.test(value) && rest.length === 0 ? value.charCodeAt(0) : value
    return Reflect.apply(typeof byte === 'number' ? Uint8Array.prototype.fill : fill, this, [byte, ...rest])
  },
  [Symbol.for('nodejs.util.inspect.custom')](this: Buffer): string {
    const more = this.length > 50 ? ` ... ${this.length - 50} more byte${this.length > 51 ? 's' : ''}` : ''
    return `<Buffer ${this.toString('hex', 0, 50).replace(/..(?=.)/g, '$& ')}${more}>`
  },
})

export default {
  ...library,
  constants: { MAX_LENGTH: 2 ** 31 - 1, MAX_STRING_LENGTH: 2 ** 30 - 1 },
  atob: (text: string): string => Bytes.from(`${text}`, 'base64').toString('latin1'),
  btoa: (text: string): string => Bytes.from(`${text}`, 'latin1').toString('base64'),
}

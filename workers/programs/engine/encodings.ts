// Buffer's encodings. In the engine, a loop over a picture's bytes would use up a callback's time.
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js'
import { binaryString, bytesToBase64 } from '../../apimachinery/base64.ts'
import { bytesOf, bytesOfBase64, bytesOfLatin1, textOf } from './text-bytes.ts'

/** Like Node.js, it skips or stops at what is not valid. */
export function decode(text: string, encoding: string): Uint8Array {
  if (encoding === 'latin1') return bytesOfLatin1(text)
  if (encoding === 'hex') return hexToBytes(text.slice(0, text.search(/[^\da-f]|$/i) & ~1))
  if (encoding !== 'base64') return bytesOf(text)
  const digits = text
    .slice(0, text.search(/=|$/))
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^\w+/]/g, '')
  return bytesOfBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
}

export function encode(bytes: Uint8Array, encoding: string): string {
  if (encoding === 'latin1') return binaryString(bytes)
  return encoding === 'hex' ? bytesToHex(bytes) : encoding === 'base64' ? bytesToBase64(bytes) : textOf(bytes)
}

// Like apimachinery/utf8.ts, with the platform's faster codec for valid UTF-8.
import { fromUtf8, utf8Bytes } from '../../apimachinery/utf8.ts'
import { platform } from './web-platform.ts'

const encoder = new platform.TextEncoder()
const decoder = new platform.TextDecoder('utf-8', { ignoreBOM: true })

export function bytesOf(text: string): Uint8Array {
  return /\p{Surrogate}/u.test(text) ? Uint8Array.from(utf8Bytes(text)) : encoder.encode(text)
}

export function textOf(bytes: Uint8Array): string {
  const text = decoder.decode(bytes)
  return text.includes('\ufffd') ? fromUtf8(bytes) : text
}

export function bytesOfBase64(base64: string): Uint8Array {
  return bytesOfLatin1(platform.atob(base64))
}

export function bytesOfLatin1(binary: string): Uint8Array {
  const bytes = new Uint8Array(binary.length)
  for (let at = 0; at < binary.length; at++) bytes[at] = binary.charCodeAt(at)
  return bytes
}

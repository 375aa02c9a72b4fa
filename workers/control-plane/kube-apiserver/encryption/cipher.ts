// A stand-in for AES and secretbox. It hides a value from a reader of etcd and detects a wrong key, and it is not
// cryptography: it shifts base64 digits by a hash of the key. Each value says so.
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { hashText, hex8 } from '#workers/simulation/random.ts'

const label = '[simulated, not real cryptography]'
const digits = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/='

/** The checksum also serves as the nonce, so that encrypting draws no random numbers. */
export function encrypt(secret: string, text: string): string {
  const checksum = hex8(hashText(secret + text))
  return label + checksum + shift(encodeBase64(text), secret + checksum, 1)
}

/** Undefined if the key is wrong or the value is damaged. */
export function decrypt(secret: string, value: string): string | undefined {
  const checksum = value.slice(label.length, label.length + 8)
  const text = decodeBase64(shift(value.slice(label.length + 8), secret + checksum, -1))
  return text !== undefined && hex8(hashText(secret + text)) === checksum ? text : undefined
}

function shift(text: string, seed: string, direction: 1 | -1): string {
  let state = hashText(seed)
  let shifted = ''
  for (const digit of text) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    const offset = direction * ((state >>> 16) % digits.length)
    shifted += digits[(digits.indexOf(digit) + offset + digits.length) % digits.length]
  }
  return shifted
}

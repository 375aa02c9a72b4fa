// Validates the base64 of Secrets and binaryData as Go's encoding/base64 does.

const wellFormed = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/
const newlines = /[\r\n]/g

/** Go's error for invalid base64, or undefined if it is valid. Newlines are skipped. */
export function base64Error(text: string): string | undefined {
  if (wellFormed.test(text)) return undefined
  if (wellFormed.test(text.replace(newlines, ''))) return undefined
  return `illegal base64 data at input byte ${firstIllegalByte(text)}`
}

/** The decoded length in bytes. */
export function base64Length(text: string): number {
  const digits = text.replace(/[\r\n=]/g, '').length
  return Math.floor((digits * 3) / 4)
}

function firstIllegalByte(text: string): number {
  const illegal = /[^A-Za-z0-9+/\r\n]/.exec(text)?.index ?? text.length
  // Truncated input is reported at the start of its last, incomplete group of four characters.
  if (illegal < text.length && text[illegal] !== '=') return illegal
  const digits = text.slice(0, illegal).replace(newlines, '').length
  if (illegal === text.length) return digits - (digits % 4)
  return digits % 4 < 2 ? illegal : Math.min(text.length, illegal + 1)
}

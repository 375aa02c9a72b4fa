// Makes text safe for a terminal: names, logs and file contents must not be able to control it.
import { shownText } from '../../apimachinery/bytes-in-text.ts'

const [esc, bell] = ['\x1b', '\x07']
const color = String.raw`${esc}\[(?:[\d;]{0,40}m|K)`
const clearScreen = String.raw`${esc}\[H${esc}\[2J(?:${esc}\[3J)?`

/** Like {@link sanitize}, but keeps colors, what clears the screen, and messages to the editor pane that carry its secret `word`. */
export function sanitizeOutput(text: string, word: string): string {
  if (!text.includes(esc)) return sanitize(text)
  const header = `${esc}]777;edit;${word};`
  const message = word === '' ? '' : String.raw`|${esc}\]777;edit;${word};[^${bell}]*${bell}`
  const keep = (piece: string) =>
    piece.startsWith(header) ? header + sanitize(piece.slice(header.length, -1)) + bell : piece
  return text
    .split(new RegExp(`(${color}|${clearScreen}${message})`))
    .map((piece, index) => (index % 2 === 0 ? sanitize(piece) : keep(piece)))
    .join('')
}

/** Keeps tabs, LF and CRLF; shows other control characters as `^X` or `\u….`, and invalid bytes as U+FFFD. */
function sanitize(text: string): string {
  return shownText(text).replace(/\r\n|[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/gu, (char) => {
    if (char === '\n' || char === '\r\n' || char === '\t') return char
    const code = char.charCodeAt(0)
    if (code < 0x20) return `^${String.fromCharCode(code + 0x40)}`
    return code === 0x7f ? '^?' : `\\u${code.toString(16).padStart(4, '0')}`
  })
}

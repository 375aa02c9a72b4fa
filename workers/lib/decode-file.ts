// Decodes the bytes of a text file: UTF-16 after a byte order mark, else UTF-8. Like unicode.BOMOverride.
import { shownText } from '../apimachinery/bytes-in-text.ts'
import { utf8Bytes } from '../apimachinery/utf8.ts'

/** The byte order that a UTF-16 byte order mark declares. */
export function utf16OrderOf(content: string): 'LE' | 'BE' | undefined {
  const [first, second] = utf8Bytes(content.slice(0, 2))
  return first === 0xff && second === 0xfe ? 'LE' : first === 0xfe && second === 0xff ? 'BE' : undefined
}

/** `content` is text that stands for bytes, as files and pipes hold it. */
export function decodeFile(content: string): string {
  const order = utf16OrderOf(content)
  if (!order) return shownText(content)
  const isLittleEndian = order === 'LE'
  const bytes = new DataView(Uint8Array.from(utf8Bytes(content)).buffer)
  let text = ''
  for (let at = 2; at + 1 < bytes.byteLength; at += 2) text += String.fromCharCode(bytes.getUint16(at, isLittleEndian))
  return text.replace(/\p{Surrogate}/gu, '\ufffd')
}

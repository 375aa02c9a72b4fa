// body-parser's character sets, without the real package's tables.
import { StringDecoder } from 'node:string_decoder'
import { unsupported } from '../core/system.ts'

function encodingOf(charset: string): BufferEncoding {
  const name = charset.replace(/^iso-8859-1$|^us-ascii$/i, 'latin1')
  return Buffer.isEncoding(name) ? name : unsupported(`The character set ${charset}`)
}

export default {
  encodingExists: (): boolean => true,
  getDecoder: (charset: string): StringDecoder => new StringDecoder(encodingOf(charset)),
  decode: (bytes: Buffer, charset: string): string => bytes.toString(encodingOf(charset)),
}

import library from 'querystring-es3'

function decodeLeniently(text: string): string {
  return text.replace(/(%[\da-f]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll('%', ''), 'hex').toString())
}

/** The library throws on a stray percent sign, and Node.js keeps it. */
function parse(text: unknown, separator?: string, equals?: string, options?: object): object {
  const valid =
    typeof text === 'string'
      ? text.replace(/(%[\da-f]{2})+|%/gi, (part) => encodeURIComponent(decodeLeniently(part)))
      : ''
  return Object.assign(Object.create(null), library.parse(valid, separator, equals, options))
}

export default { ...library, parse, decode: parse, escape: encodeURIComponent, unescape: decodeLeniently }

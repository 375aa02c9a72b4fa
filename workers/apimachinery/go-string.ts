// Texts as Go's sources have them. Like package strconv.

const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
}

/** Like %q. */
export function goQuote(text: string): string {
  return `"${text.replace(/["\\\p{Cc}\p{Cf}]|(?! )\p{Z}/gu, escaped)}"`
}

/** One character, as %q writes a rune. */
export function goQuoteCharacter(character: string): string {
  if (character === "'") return "'\\''"
  return character === '"' ? `'"'` : `'${goQuote(character).slice(1, -1)}'`
}

function escaped(one: string): string {
  const known = escapes[one]
  if (known !== undefined) return known
  const code = one.codePointAt(0) ?? 0
  if (code > 0xffff) return `\\U${code.toString(16).padStart(8, '0')}`
  return code < 0x80 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`
}

const meanings: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
}

/** The text within quotes, double or single ones or backticks; undefined when it is none. */
export function goUnquote(quoted: string): string | undefined {
  const quote = quoted[0] ?? ''
  const body = quoted.slice(1, -1)
  if (quoted.length < 2 || !/["'`]/.test(quote) || !quoted.endsWith(quote)) return undefined
  if (quote === '`') return body.includes('`') ? undefined : body.replaceAll('\r', '')
  let isText = true
  const text = body.replace(
    /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-3][0-7]{2}|.)|["'\n]/gsu,
    (one, code?: string) => {
      const meant = code === undefined ? (one === '\n' || one === quote ? undefined : one) : meaningOf(code, quote)
      isText &&= meant !== undefined
      return meant ?? ''
    },
  )
  return isText && !/(?:^|[^\\])(?:\\\\)*\\$/.test(body) ? text : undefined
}

function meaningOf(code: string, quote: string): string | undefined {
  if (code === quote) return quote
  if (/^[xuU]./.test(code)) return String.fromCodePoint(Math.min(0x10ffff, Number.parseInt(code.slice(1), 16)))
  return /^\d{3}$/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : meanings[code]
}

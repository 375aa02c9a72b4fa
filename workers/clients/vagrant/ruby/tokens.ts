// Splits Ruby source into tokens.
import { RubyError, unsupported } from './ruby-error.ts'

/** Literal text, or the tokens of an interpolation. */
type StringPart = string | readonly Token[]

export type Token = {
  /** A `label` is `name:`. A `newline` also stands for a semicolon. */
  readonly type: 'name' | 'label' | 'symbol' | 'number' | 'string' | 'words' | 'operator' | 'newline' | 'end'
  readonly text: string
  readonly line: number
  /** Whether white space precedes it, which tells `a [1]` from `a[1]`. */
  readonly isSpaced: boolean
  parts?: readonly StringPart[]
}

type Heredoc = { readonly token: Token; readonly tag: string; readonly mode: string; readonly isRaw: boolean }

const patterns: readonly (readonly [Token['type'], RegExp])[] = [
  ['number', /\d[\d_]*(\.\d+)?/y],
  ['label', /[A-Za-z_]\w*(?=:(?!:))/y],
  ['name', /[$@]?[A-Za-z_]\w*([?!](?!=))?/y],
  ['symbol', /:[A-Za-z_]\w*/y],
  ['operator', /\.\.\.?|=>|[=!<>]=|\|\|=?|&&|<<|::|[-+*]=|[-+*/%=<>!?:.,|()[\]{}]/y],
]
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', e: '\x1b', s: ' ', '0': '\0', '\n': '' }

export function tokenize(source: string): Token[] {
  return new Lexer(source.replaceAll('\r\n', '\n'), 1).tokens(false)
}

class Lexer {
  readonly #source: string
  #at = 0
  #line: number
  readonly #heredocs: Heredoc[] = []

  constructor(source: string, line: number) {
    this.#source = source
    this.#line = line
  }

  /** In an interpolation, stops after the closing brace. */
  tokens(isInterpolation: boolean): Token[] {
    const tokens: Token[] = []
    let depth = 0
    for (;;) {
      const isSpaced = this.#take(/(?:[ \t\uFEFF]|\\\n|#.*|(?<=^|\n)=begin[\s\S]*?\n=end.*)*/y) !== ''
      const token = this.#next(isSpaced)
      if (token.type === 'operator' && token.text === '{') depth++
      const closes = token.type === 'operator' && token.text === '}' && depth-- === 0 && isInterpolation
      if (token.type === 'end' && isInterpolation) throw new RubyError(token.line, 'unterminated interpolation')
      if (token.type === 'end' || closes) return [...tokens, { ...token, type: 'end' }]
      tokens.push(token)
    }
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at
    const text = pattern.exec(this.#source)?.[0]
    if (text === undefined) return undefined
    this.#at += text.length
    this.#line += text.split('\n').length - 1
    return text
  }

  #next(isSpaced: boolean): Token {
    const line = this.#line
    const token = (type: Token['type'], text: string, parts?: readonly StringPart[]): Token => ({
      type,
      text,
      line,
      isSpaced,
      ...(parts && { parts }),
    })
    if (this.#at >= this.#source.length) {
      this.#readHeredocs()
      return token('end', 'end of input')
    }
    const separator = this.#take(/[\n;]/y)
    if (separator === '\n') this.#readHeredocs()
    if (separator) return token('newline', 'end of line')
    const heredoc = this.#take(/<<[-~]?(?:[A-Z_]\w*|(['"])\w+\1)|<<[-~]\w+/y)
    if (heredoc) {
      const opener = token('string', 'string')
      const tag = heredoc.replace(/\W/g, '')
      this.#heredocs.push({ token: opener, tag, mode: heredoc.charAt(2), isRaw: heredoc.endsWith("'") })
      return opener
    }
    const words = this.#take(/%w(?:\([^)]*\)|\[[^\]]*\]|\{[^}]*\})/y)
    if (words) return token('words', words.slice(3, -1))
    const raw = this.#take(/'(?:\\[\s\S]|[^'\\])*'/y)
    if (raw) return token('string', 'string', [raw.slice(1, -1).replace(/\\(['\\])/g, '$1')])
    if (this.#take(/:?"/y)) return token('string', 'string', this.#parts('"'))
    for (const [type, pattern] of patterns) {
      const text = this.#take(pattern)
      if (text !== undefined && type === 'label') this.#at++
      if (text !== undefined) return token(type, text)
    }
    const character = this.#source.charAt(this.#at)
    if (character === "'") throw new RubyError(line, 'unterminated string')
    return unsupported(line, character === '`' ? 'running a command with backquotes' : `'${character}'`)
  }

  /** Reads up to the closing quote, or without one to the end. */
  #parts(quote: '"' | ''): StringPart[] {
    const line = this.#line
    const parts: StringPart[] = []
    while (!(quote && this.#take(/"/y))) {
      if (this.#take(/#\{/y)) {
        parts.push(this.tokens(true))
        continue
      }
      const text = this.#take(/[^"\\#]+|\\[\s\S]|[\s\S]/y)
      if (text === undefined && quote) throw new RubyError(line, 'unterminated string')
      if (text === undefined) break
      parts.push(/^\\[\s\S]/.test(text) ? (escapes[text.charAt(1)] ?? text.charAt(1)) : text)
    }
    return parts
  }

  /** The bodies of here-documents follow the line that opened them. */
  #readHeredocs(): void {
    for (const { token, tag, mode, isRaw } of this.#heredocs.splice(0)) {
      const line = this.#line
      const text = this.#take(
        new RegExp(`(?:.*\\n)*?${mode === '-' || mode === '~' ? '[ \\t]*' : ''}${tag}(?:\\n|$)`, 'y'),
      )
      if (text === undefined) throw new RubyError(token.line, `can't find string "${tag}" anywhere before EOF`)
      let body = text.replace(/.*\n?$/, '')
      if (mode === '~') {
        const indent = Math.min(1000, ...(body.match(/^[ \t]*(?=\S)/gm) ?? []).map(({ length }) => length))
        body = body.replace(new RegExp(`^[ \\t]{0,${indent}}`, 'gm'), '')
      }
      token.parts = isRaw ? [body] : new Lexer(body, line).#parts('')
    }
  }
}

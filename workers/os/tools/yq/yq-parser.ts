// Reads the expressions of mikefarah/yq 4.
import { ToolError } from '../tool-error.ts'

export type Expression =
  | { readonly type: 'self' | 'recurse' }
  | { readonly type: 'literal'; readonly text: string }
  | { readonly type: 'string'; readonly parts: readonly (string | Expression)[] }
  | { readonly type: 'variable'; readonly name: string }
  /** Without a key: every child. */
  | { readonly type: 'index'; readonly of: Expression; readonly key: Expression | undefined }
  | {
      readonly type: 'slice'
      readonly of: Expression
      readonly from: Expression | undefined
      readonly to: Expression | undefined
    }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly type: 'list'; readonly body: Expression | undefined }
  | { readonly type: 'map'; readonly entries: readonly (readonly [key: Expression, value: Expression])[] }
  | { readonly type: 'bind'; readonly source: Expression; readonly name: string; readonly body: Expression }
  | {
      readonly type: 'reduce'
      readonly source: Expression
      readonly name: string
      readonly start: Expression
      readonly step: Expression
    }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }

/** From the lowest precedence. As in yq, `or` and `and` bind more loosely than an assignment. */
const levels = [
  /^,$/,
  /^(or|and)$/,
  /^\|$/,
  /^([|+-]?=|\*=[+?n]*|(style|tag|comments|line_comment)[|]?=)$/,
  /^([=!]=|[<>]=?)$/,
  /^(\/\/|[-+])$/,
  /^(\*[+?n]*|[/%])$/,
]
const tokenPattern =
  /\s+|#.*|"(?:\\\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)|\\.|[^"\\])*"|\.{2,3}|\.[^\s;}{:[\],|.()=!"<>?]+|(?:style|tag|comments|line_comment) *\|?=(?!=)|[$@]?[A-Za-z_]\w*|\d+(?:\.\d+)?|\*=?(?:[+?n]+(?=[\s.$(]))?|[|+=!<>-]=|\/\/|./gs
const self: Expression = { type: 'self' }
const maxNesting = 100

const string = (text: string): Expression => ({ type: 'string', parts: [text] })

export function parseYq(source: string, nesting = 0): Expression {
  const tokens = (source.replace(/^\s*#.*$/gm, '').match(tokenPattern) ?? []).filter((token) => !/^[\s#]/.test(token))
  return tokens.length === 0
    ? self
    : new Parser(
        tokens.map((token) => (token.startsWith('"') ? token : token.replaceAll(' ', ''))),
        nesting,
      ).whole()
}

class Parser {
  readonly #tokens: string[]
  #nesting: number

  constructor(tokens: string[], nesting: number) {
    this.#tokens = tokens.reverse()
    this.#nesting = nesting
  }

  whole(): Expression {
    const expression = this.#expression()
    if (this.#tokens.length > 0) throw this.#unexpected()
    return expression
  }

  get #next(): string {
    return this.#tokens.at(-1) ?? ''
  }

  #take(): string {
    return this.#tokens.pop() ?? ''
  }

  #accept(token: string): boolean {
    return this.#next === token && this.#take() !== ''
  }

  #expect(token: string): void {
    if (!this.#accept(token)) throw this.#unexpected()
  }

  #unexpected(): ToolError {
    return new ToolError(`bad expression: unexpected ${this.#next === '' ? 'end' : `'${this.#next}'`}`)
  }

  #expression(level = 0): Expression {
    if (++this.#nesting > maxNesting) throw new ToolError('the expression is nested too deeply')
    const expression = this.#binary(level)
    this.#nesting--
    return expression
  }

  #binary(level: number): Expression {
    const pattern = levels[level]
    if (!pattern) return this.#postfix()
    let left = this.#binary(level + 1)
    while (pattern.test(this.#next))
      left = { type: 'binary', left, operator: this.#take(), right: this.#binary(level + 1) }
    return left
  }

  #postfix(): Expression {
    let of = this.#term()
    for (;;) {
      const next = this.#next
      if (/^\.[^.]/.test(next)) of = { type: 'index', of, key: string(this.#take().slice(1)) }
      else if (this.#accept('.')) of = this.#afterDot(of)
      else if (this.#accept('[')) of = this.#bracket(of)
      else if (this.#accept('as')) return this.#binding(of)
      else if (!this.#accept('?')) return of
    }
  }

  #afterDot(of: Expression): Expression {
    return this.#next.startsWith('"') ? { type: 'index', of, key: this.#term() } : of
  }

  #bracket(of: Expression): Expression {
    if (this.#accept(']')) return { type: 'index', of, key: undefined }
    const from = this.#next === ':' ? undefined : this.#expression()
    const isSlice = this.#accept(':')
    const to = isSlice && this.#next !== ']' ? this.#expression() : undefined
    this.#expect(']')
    return isSlice ? { type: 'slice', of, from, to } : { type: 'index', of, key: from }
  }

  #binding(source: Expression): Expression {
    if (!this.#next.startsWith('$')) throw this.#unexpected()
    const name = this.#take()
    if (this.#accept('ireduce')) {
      const [start = self, step = self] = this.#arguments()
      return { type: 'reduce', source, name, start, step }
    }
    this.#expect('|')
    return { type: 'bind', source, name, body: this.#expression(1) }
  }

  #arguments(): Expression[] {
    const args: Expression[] = []
    this.#expect('(')
    if (this.#accept(')')) return args
    do args.push(this.#expression())
    while (this.#accept(';'))
    this.#expect(')')
    return args
  }

  #term(): Expression {
    if (/^\.[^.]/.test(this.#next)) return self
    if (!/^(\.|".*"$|[\w$@([{~-])/s.test(this.#next)) throw this.#unexpected()
    const token = this.#take()
    if (token === '.') return this.#afterDot(self)
    if (token.startsWith('..')) return token === '..' ? { type: 'recurse' } : { type: 'call', name: token, args: [] }
    if (token.startsWith('"')) return this.#string(token.slice(1, -1))
    if (token.startsWith('$')) return { type: 'variable', name: token }
    if (/^(\d|true$|false$|null$|~)/.test(token)) return { type: 'literal', text: token }
    if (token === '-') {
      if (!/^\d/.test(this.#next)) throw this.#unexpected()
      return { type: 'literal', text: `-${this.#take()}` }
    }
    if (token === '{') return this.#map()
    if (token === '(' || token === '[') {
      const body = token === '[' && this.#next === ']' ? undefined : this.#expression()
      this.#expect(token === '(' ? ')' : ']')
      return token === '(' && body ? body : { type: 'list', body }
    }
    if (/^(str)?env$/.test(token) && this.#accept('(')) {
      const args = [string(this.#take())]
      this.#expect(')')
      return { type: 'call', name: token, args }
    }
    return { type: 'call', name: token, args: this.#next === '(' ? this.#arguments() : [] }
  }

  #map(): Expression {
    const entries: (readonly [Expression, Expression])[] = []
    while (!this.#accept('}')) {
      const key = this.#expression(1)
      this.#expect(':')
      entries.push([key, this.#expression(1)])
      if (this.#next !== '}') this.#expect(',')
    }
    return { type: 'map', entries }
  }

  #string(text: string): Expression {
    const pieces = text.split(/\\\(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)/)
    const expandEscapes = (piece: string): string =>
      piece.replace(/\\([nt"\\])/g, (_, char: string) => ({ n: '\n', t: '\t' })[char] ?? char)
    return {
      type: 'string',
      parts: pieces.map((piece, at) => (at % 2 === 0 ? expandEscapes(piece) : parseYq(piece, this.#nesting + 1))),
    }
  }
}

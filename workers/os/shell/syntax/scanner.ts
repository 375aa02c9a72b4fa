// A position in a script, and the syntax errors of each dialect.
import type { Dialect } from './ast.ts'

export type ParserOptions = {
  readonly dialect: Dialect
  readonly firstLine?: number
  /** More lines may follow, so an open here-document or a final backslash is incomplete. */
  readonly isPartial?: boolean
  /** These are asked while parsing, because a command can change them for the lines after it. */
  hasExtglob?(): boolean
  alias?(name: string): string | undefined
  warn?(message: string): void
}

export class ParseError extends Error {
  readonly line: number
  /** The script ended too early; more input could complete it. */
  readonly isIncomplete: boolean
  /** The line that bash quotes after the message. */
  readonly context: string | undefined

  constructor(message: string, line: number, isIncomplete = false, context?: string) {
    super(message)
    this.line = line
    this.isIncomplete = isIncomplete
    this.context = context
  }
}

const maxNesting = 200
const token = /;;&|;;|;&|&&|\|\||&>>?|\|&|<<[<-]?|>>|[<>][&|]|<>|[;&|()<>\n]|[^\s;&|()<>]+/y

export class Scanner {
  protected source: string
  protected position = 0
  protected readonly options: ParserOptions
  protected readonly dialect: Dialect
  #line: number
  #lineCountedTo = 0
  #nesting = 0
  #work = 0

  constructor(source: string, options: ParserOptions) {
    this.source = source
    this.options = options
    this.dialect = options.dialect
    this.#line = options.firstLine ?? 1
  }

  get line(): number {
    const { source, position } = this
    for (; this.#lineCountedTo < position; this.#lineCountedTo++) if (source[this.#lineCountedTo] === '\n') this.#line++
    while (this.#lineCountedTo > position) if (source[--this.#lineCountedTo] === '\n') this.#line--
    return this.#line
  }

  /** Empty at the end. */
  protected get char(): string {
    return this.source.charAt(this.position)
  }

  protected at(text: string): boolean {
    return this.source.startsWith(text, this.position)
  }

  protected accept(text: string): boolean {
    const found = this.at(text)
    if (found) this.position += text.length
    return found
  }

  /** `pattern` must be sticky. */
  protected peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position
    return pattern.exec(this.source)?.[0]
  }

  protected read(pattern: RegExp): string | undefined {
    const text = this.peek(pattern)
    this.position += text?.length ?? 0
    return text
  }

  /** Bounds both recursion and backtracking. */
  protected nested<T>(parse: () => T): T {
    if (++this.#nesting > maxNesting || ++this.#work > 10 * this.source.length + 1000)
      throw new ParseError('syntax error: commands are nested too deeply', this.line)
    const result = parse()
    this.#nesting--
    return result
  }

  /** The error for the token at the current position. */
  protected unexpected(expected?: string): ParseError {
    const { dialect, source, position } = this
    const isEnd = position >= source.length
    const found = isEnd ? 'end of file' : this.char === '\n' ? 'newline' : (this.peek(token) ?? this.char)
    if (dialect !== 'bash') {
      const shown = /^(end of file|newline)$/.test(found) ? found : /^[<>]/.test(found) ? 'redirection' : `"${found}"`
      const text = dialect === 'ash' ? `syntax error: unexpected ${shown}` : `Syntax error: ${shown} unexpected`
      return new ParseError(expected ? `${text} (expecting "${expected}")` : text, this.line, isEnd)
    }
    if (isEnd) return new ParseError('syntax error: unexpected end of file', this.line, true)
    const start = position === 0 ? 0 : source.lastIndexOf('\n', position - 1) + 1
    const context = source.slice(start).split('\n', 1)[0]
    return new ParseError(`syntax error near unexpected token \`${found}'`, this.line, false, context)
  }

  protected unterminated(closer: string, line: number): ParseError {
    const problem = /['"]/.test(closer) ? 'Unterminated quoted string' : `Missing '${closer}'`
    const messages = {
      bash: `unexpected EOF while looking for matching \`${closer}'`,
      ash: `syntax error: ${problem.toLowerCase()}`,
      dash: `Syntax error: ${problem}`,
    }
    return new ParseError(messages[this.dialect], this.dialect === 'bash' ? line : this.line, true)
  }
}

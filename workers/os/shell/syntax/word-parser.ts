// Parses words: quotes, escapes, substitutions and assignments.
import type { ArrayItem, Assignment, List, Parameter, Part, Word } from './ast.ts'
import { decodeAnsiC } from './quoting.ts'
import { Scanner } from './scanner.ts'

type Context = {
  /** Called once for each character outside nested quotes and substitutions, except letters and digits. */
  isEnd(char: string): boolean
  /** Inside double quotes and similar contexts: the characters that a backslash escapes. */
  readonly escapes?: string
  /** Named in the error if the script ends first. Without it, the script may end here. */
  readonly closer?: string
}

const metacharacters = ' \t\n;&|()<>'
const quotedEscapes = '$`"\\'
const hereDocumentEscapes = '$`\\'
const alphanumeric = /\w+/y
const shortParameter = /[A-Za-z_]\w*|[\d@*#?$!-]/y
const longParameter = /[A-Za-z_]\w*|\d+|[@*#?$!-]/y
const lengthPrefix = /#(?=\w|[@*#?$!-]\})/y
const indirectionPrefix = /!(?=[\w@*#])/y
const assignmentStart = /[A-Za-z_]\w*(?=\+?=)/y
const elementAssignmentStart = /[A-Za-z_]\w*(?=\[[^\n]{0,1000}?\]\+?=)/y
const itemKeyStart = /\[(?=[^\n]{0,1000}?\]\+?=)/y
const operators = {
  dash: /:?[-=+?]|##?|%%?/y,
  ash: /:?[-=+?]|##?|%%?|\/\/?|:(?!\})/y,
  bash: /:?[-=+?]|##?|%%?|\/[/#%]?|:(?!\})|\^\^?|,,?|~~?|@[QEPAaUuLKk](?=\})/y,
}

export abstract class WordParser extends Scanner {
  /** Parses the commands after `$(` and the closing parenthesis. */
  protected abstract substitution(): List
  protected abstract skipLines(): void

  /** The whole source as the body of a here-document. */
  hereDocument(): Part[] {
    return this.#parts({ isEnd: () => false, escapes: hereDocumentEscapes })
  }

  /** Undefined if no word starts here. In a `regex`, parentheses and bars belong to the word. */
  protected word(kind: 'word' | 'pattern' | 'regex' = 'word'): Word | undefined {
    const hasExtglob = this.dialect === 'bash' && (kind === 'pattern' || this.options.hasExtglob?.())
    const [start, line] = [this.position, this.line]
    let depth = 0
    const word = this.#word({
      isEnd: (char) => {
        const followsOperator = this.position > start && '?*+@!'.includes(this.source.charAt(this.position - 1))
        if (char === '(' && (depth > 0 || kind === 'regex' || (hasExtglob && followsOperator))) depth++
        else if (char === ')' && depth > 0) depth--
        else return depth === 0 && metacharacters.includes(char) && !(kind === 'regex' && char === '|')
        return false
      },
    })
    if (depth > 0) throw this.unterminated(')', line)
    return word.raw === '' ? undefined : word
  }

  assignment(): Assignment | undefined {
    const start = this.position
    const isBash = this.dialect === 'bash'
    const name = this.read(assignmentStart) ?? (isBash ? this.read(elementAssignmentStart) : undefined)
    if (name === undefined) return undefined
    const subscript = this.accept('[') ? this.#subscript() : undefined
    const append = isBash && this.accept('+')
    if (!this.accept('=')) {
      this.position = start
      return undefined
    }
    const value = isBash && this.accept('(') ? this.#arrayItems() : (this.word() ?? { raw: '', parts: [] })
    return { raw: this.source.slice(start, this.position), name, subscript, append, value }
  }

  /** An expression up to an unmatched `)` or to `separator`, which is not consumed. */
  protected arithmetic(separator = ')'): Word {
    return this.#word({ isEnd: balanced('(', ')', separator), escapes: quotedEscapes, closer: ')' })
  }

  #arrayItems(): ArrayItem[] {
    const items: ArrayItem[] = []
    const { line } = this
    for (this.skipLines(); !this.accept(')'); this.skipLines()) {
      if (this.char === '') throw this.unterminated(')', line)
      const start = this.position
      const key = this.read(itemKeyStart) === undefined ? undefined : this.#subscript()
      const append = key !== undefined && this.accept('+')
      if (key && this.accept('=')) {
        items.push({ key, append, value: this.word() ?? { raw: '', parts: [] } })
        continue
      }
      this.position = start
      const value = this.word()
      if (!value) throw this.unexpected()
      items.push({ value })
    }
    return items
  }

  #subscript(): Word {
    const word = this.#word({ isEnd: balanced('[', ']'), closer: ']' })
    this.position++
    return word
  }

  #word(context: Context): Word {
    const start = this.position
    const parts = this.#parts(context)
    return { raw: this.source.slice(start, this.position), parts }
  }

  #parts(context: Context): Part[] {
    const parts: Part[] = []
    const { line } = this
    for (;;) {
      if (this.char === '') {
        if (context.closer) throw this.unterminated(context.closer, line)
        return parts
      }
      const plain = this.read(alphanumeric)
      const part = plain === undefined ? this.#special(context) : text(plain)
      if (!part && context.isEnd(this.char)) return parts
      const next = part ?? text(this.source.charAt(this.position++))
      const last = parts.at(-1)
      if (next.type === 'text' && last?.type === 'text' && next.quoted === last.quoted)
        parts[parts.length - 1] = text(last.text + next.text, last.quoted)
      else if (next.type !== 'text' || next.quoted || next.text !== '') parts.push(next)
    }
  }

  #special({ escapes, closer }: Context): Part | undefined {
    const { char } = this
    if (char === '\\') return this.#escape(escapes)
    if (char === '$') return this.nested(() => this.#dollar(escapes, closer))
    if (char === '`') return this.#backquotes(escapes?.includes('"') === true)
    if (char === '"' && closer !== '"' && escapes !== hereDocumentEscapes) return this.#doubleQuotes()
    if (escapes !== undefined) return undefined
    if (char === "'") return text(this.#until("'", false), true)
    if ((char === '<' || char === '>') && this.dialect !== 'dash' && !closer && this.accept(`${char}(`))
      return { type: 'process', direction: char, body: this.substitution() }
    return undefined
  }

  #escape(escapes: string | undefined): Part {
    const code = this.source.codePointAt(++this.position)
    const next = code === undefined ? '' : String.fromCodePoint(code)
    if (next === '' || (escapes !== undefined && next !== '\n' && !escapes.includes(next))) return text('\\', true)
    this.position += next.length
    if (next === '\n' && this.char === '' && this.options.isPartial) throw this.unexpected()
    return next === '\n' ? text('') : text(next, true)
  }

  /** The text between the current character and `closer`. */
  #until(closer: string, hasEscapes: boolean): string {
    const { source, line } = this
    const start = ++this.position
    for (; this.char !== closer; this.position += hasEscapes && this.char === '\\' ? 2 : 1)
      if (this.char === '') throw this.unterminated(closer, line)
    return source.slice(start, this.position++)
  }

  #doubleQuotes(): Part {
    this.position++
    const parts = this.#parts({ isEnd: (char) => char === '"', escapes: quotedEscapes, closer: '"' })
    this.position++
    return { type: 'quotes', parts }
  }

  #backquotes(isQuoted: boolean): Part {
    return {
      type: 'backquotes',
      source: this.#until('`', true).replace(isQuoted ? /\\([$`\\"])/g : /\\([$`\\])/g, '$1'),
    }
  }

  #dollar(escapes: string | undefined, closer: string | undefined): Part {
    const start = ++this.position
    if (this.accept('((')) {
      const { parts } = this.arithmetic()
      if (this.accept('))')) return { type: 'arithmetic', parts }
      this.position = start
    }
    if (this.accept('(')) return { type: 'command', body: this.substitution() }
    if (this.accept('{')) return this.#braces(escapes !== undefined)
    if (this.dialect === 'bash' && this.accept('[')) return { type: 'arithmetic', parts: this.#subscript().parts }
    if (escapes === undefined || closer === '}') {
      if (this.char === "'" && this.dialect !== 'dash') return text(decodeAnsiC(this.#until("'", true)), true)
      if (this.char === '"' && this.dialect === 'bash') return this.#doubleQuotes()
    }
    const name = this.read(shortParameter)
    return name === undefined ? text('$') : { type: 'parameter', name, prefix: '', operator: '' }
  }

  #braces(isQuoted: boolean): Part {
    const start = this.position - 2
    const parameter = this.#parameter(isQuoted)
    if (parameter && this.accept('}')) return parameter
    this.#parts({ isEnd: (char) => char === '}', closer: '}' })
    return { type: 'bad-substitution', source: this.source.slice(start, ++this.position) }
  }

  #parameter(isQuoted: boolean): Parameter | undefined {
    const isBash = this.dialect === 'bash'
    const prefix = this.read(lengthPrefix) ? '#' : isBash && this.read(indirectionPrefix) ? '!' : ''
    const name = this.read(longParameter)
    if (name === undefined) return undefined
    const subscript = isBash && /^[A-Za-z_]/.test(name) && this.accept('[') ? this.#subscript() : undefined
    const base = { type: 'parameter', name, prefix, subscript } as const
    if (prefix === '!' && (this.at('*}') || this.at('@}')))
      return { ...base, operator: this.source.charAt(this.position++) }
    const operator = prefix === '#' ? '' : (this.read(operators[this.dialect]) ?? '')
    if (operator === '' || operator[0] === '@') return { ...base, operator }
    const upTo = (ends: string, escapes?: string) =>
      this.#parts({ isEnd: (char) => ends.includes(char), closer: '}', ...(escapes && { escapes }) })
    if (/[-=+?]/.test(operator)) return { ...base, operator, operand: upTo('}', isQuoted ? `${quotedEscapes}}` : '') }
    if (operator === ':') {
      const isOffsetEnd = balanced('?', ':', '}')
      const operand = this.#parts({ isEnd: (char) => char === '}' || isOffsetEnd(char), closer: '}' })
      return { ...base, operator, operand, second: this.accept(':') ? upTo('}') : undefined }
    }
    if (operator[0] !== '/') return { ...base, operator, operand: upTo('}') }
    const slash = operator === '//' && this.accept('/') ? [text('/')] : []
    const operand = [...slash, ...upTo('/}')]
    return { ...base, operator, operand, second: this.accept('/') ? upTo('}') : undefined }
  }
}

function text(value: string, quoted = false): Part {
  return { type: 'text', text: value, quoted }
}

/** Finds the first `close` or `separator` outside of nested pairs. */
function balanced(open: string, close: string, separator = close): (char: string) => boolean {
  let depth = 0
  return (char) => {
    if (depth === 0 && (char === close || char === separator)) return true
    depth += char === open ? 1 : char === close ? -1 : 0
    return false
  }
}

// Parses commands, one line at a time as shells do: an alias or option takes effect on the next line, and the commands
// before a syntax error still run. Follows the grammar of POSIX and bash's parse.y.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import type {
  Assignment,
  CaseItem,
  Command,
  CommandBody,
  Condition,
  HereDocument,
  List,
  Part,
  Pipeline,
  Redirect,
  Statement,
  Word,
} from './ast.ts'
import { ParseError, type ParserOptions } from './scanner.ts'
import { WordParser } from './word-parser.ts'

const posixWords = '! { } case do done elif else esac fi for if in then until while'.split(' ')
export const reservedWords = {
  dash: new Set(posixWords),
  ash: new Set([...posixWords, '[[', 'function']),
  bash: new Set([...posixWords, '[[', ']]', 'coproc', 'function', 'select', 'time']),
}

const closingWords = new Set(['}', 'do', 'done', 'elif', 'else', 'esac', 'fi', 'then'])
const declarationCommands = new Set(['declare', 'export', 'local', 'readonly', 'typeset'])
const maxAliasExpansions = 1000
const maxConditionTerms = 1000

const blanks = /(?:[ \t]+|\\\n)+/y
const comment = /#[^\n]*/y
const plainWord = /[^ \t\n;&|()<>'"\\$`]+(?=[ \t\n;&|()<>]|\\\n[ \t]|$)/y
const functionHeader = /[^ \t\n;&|()<>'"\\$`=]+(?=[ \t]*\([ \t]*\))/y
const parentheses = /[ \t]*\([ \t]*\)/y
const arrayArgument = /[A-Za-z_]\w*\+?=\(/y
const descriptor = /(?:\d{1,9}|\{[A-Za-z_]\w*\})(?=[<>](?!\())/y
const redirectOperators = {
  dash: /<<-?|>>|[<>]&|<>|>\||[<>]/y,
  ash: /<<-?|&>>?|>>|[<>]&|<>|>\||[<>](?!\()/y,
  bash: /<<[<-]?|&>>?|>>|[<>]&|<>|>\||[<>](?!\()/y,
}
const caseTerminator = /;;&|;;|;&/y
const unaryOperator = /-[abcdefghknoprstuvwxzGLNORS](?=[ \t])/y
const binaryOperator = /(?:==?|!=|=~|-(?:eq|ne|lt|le|gt|ge|nt|ot|ef))(?=[ \t\n])|[<>]/y

export class Parser extends WordParser {
  #pendingDocuments: { readonly document: HereDocument; readonly stripsTabs: boolean; readonly line: number }[] = []
  /** The aliases whose text is being read. They are not expanded again. */
  #activeAliases: { readonly name: string; end: number }[] = []
  #aliasExpansions = 0
  /** Where an alias that ends in a blank ends: the word after it may be an alias too. */
  #aliasContinuesAt = Number.POSITIVE_INFINITY
  #substitutionDepth = 0
  /** The source of the last result of {@link next}. */
  text = ''

  get isAtEnd(): boolean {
    this.skipLines()
    return this.char === ''
  }

  /** The commands of the next line, or undefined at the end. Throws a {@link ParseError}. */
  next(): List | undefined {
    if (this.isAtEnd) return undefined
    const start = this.position
    const list: Statement[] = []
    this.#aliasExpansions = 0
    while (this.#skipBlanks() !== '' && this.char !== '\n') {
      const { statement, isTerminated } = this.#statement()
      list.push(statement)
      if (!isTerminated) break
    }
    if (!this.#newline() && this.char !== '') throw this.unexpected()
    this.#readDocuments()
    this.text = this.source.slice(start, this.position)
    return list
  }

  protected override substitution(): List {
    const outer = this.#pendingDocuments
    this.#pendingDocuments = []
    this.#substitutionDepth++
    const list = this.#list()
    if (this.char === '' && this.dialect === 'bash') throw this.unterminated(')', this.line)
    if (!this.accept(')')) throw this.unexpected(')')
    this.#substitutionDepth--
    this.#pendingDocuments = [...outer, ...this.#pendingDocuments]
    return list
  }

  protected override skipLines(): void {
    do this.#skipBlanks()
    while (this.#newline())
  }

  /** Returns the next character. */
  #skipBlanks(): string {
    const skipped = this.read(blanks)
    if (this.char === '' && this.options.isPartial && skipped?.endsWith('\n')) throw this.unexpected()
    this.read(comment)
    return this.char
  }

  #newline(): boolean {
    if (!this.accept('\n')) return false
    this.#readDocuments()
    return true
  }

  #readDocuments(): void {
    for (const { document, stripsTabs, line } of this.#pendingDocuments.splice(0)) {
      const { delimiter } = document
      for (let isContinued = false; ; ) {
        if (this.char === '') {
          if (this.options.isPartial) throw this.unexpected()
          this.options.warn?.(
            `warning: here-document at line ${line} delimited by end-of-file (wanted \`${delimiter}')`,
          )
          break
        }
        if (stripsTabs && !isContinued) while (this.accept('\t'));
        if (this.#substitutionDepth > 0 && this.at(`${delimiter})`) && this.accept(delimiter)) break
        const end = this.source.indexOf('\n', this.position)
        const text = this.source.slice(this.position, end < 0 ? undefined : end)
        this.position += text.length + Number(end >= 0)
        if (text === delimiter && !isContinued) break
        isContinued = !document.isLiteral && text.endsWith('\\') && text.replaceAll('\\\\', '').endsWith('\\')
        document.text += `${text}\n`
      }
    }
  }

  #keyword(): string | undefined {
    const word = this.peek(plainWord)
    if (word === '!' && this.at('!(') && this.options.hasExtglob?.()) return undefined
    return word !== undefined && reservedWords[this.dialect].has(word) ? word : undefined
  }

  #acceptWord(word: string): boolean {
    this.#skipBlanks()
    return this.peek(plainWord) === word && this.accept(word)
  }

  #expect(word: string): void {
    if (!this.#acceptWord(word)) throw this.unexpected(word)
  }

  #requiredWord(kind?: 'pattern' | 'regex'): Word {
    this.#skipBlanks()
    const word = this.word(kind)
    if (!word) throw this.unexpected()
    return word
  }

  /** Replaces an alias at the current position by its text. Returns whether there was one. */
  #expandAliases(): boolean {
    if (!this.options.alias) return false
    for (let found = false; ; found = true) {
      this.#skipBlanks()
      const { position } = this
      const name = this.peek(plainWord) ?? ''
      const text = this.#keyword() ? undefined : this.options.alias(name)
      this.#activeAliases = this.#activeAliases.filter(({ end }) => end > position)
      if (text === undefined || this.#activeAliases.some((alias) => alias.name === name)) return found
      if (++this.#aliasExpansions > maxAliasExpansions) throw new ParseError(`${name}: too many aliases`, this.line)
      this.source = this.source.slice(0, position) + text + this.source.slice(position + name.length)
      for (const alias of this.#activeAliases) alias.end += text.length - name.length
      this.#activeAliases.push({ name, end: position + text.length })
      if (/[ \t]$/.test(text)) this.#aliasContinuesAt = position + text.length
    }
  }

  /** Statements up to a closing word or parenthesis. */
  #list(): List {
    const list: Statement[] = []
    for (;;) {
      do this.skipLines()
      while (this.#expandAliases())
      if (this.char === '' || this.char === ')' || this.peek(caseTerminator)) return list
      if (closingWords.has(this.#keyword() ?? '')) return list
      const { statement, isTerminated } = this.#statement()
      list.push(statement)
      if (!isTerminated && this.char !== '\n') return list
    }
  }

  /** A list that must not be empty. */
  #body(closer?: string, expected = closer): List {
    const list = this.#list()
    if (list.length === 0) throw this.unexpected(this.char === '' ? expected : undefined)
    if (closer) this.#expect(closer)
    return list
  }

  #statement(): { statement: Statement; isTerminated: boolean } {
    const pipelines = [this.#pipeline('')]
    for (;;) {
      const operator = this.accept('&&') ? '&&' : this.accept('||') ? '||' : undefined
      if (!operator) break
      this.skipLines()
      pipelines.push(this.#pipeline(operator))
    }
    const background = this.accept('&')
    const isTerminated = background || (!this.peek(caseTerminator) && this.accept(';'))
    return { statement: { pipelines, background }, isTerminated }
  }

  #pipeline(operator: Pipeline['operator']): Pipeline {
    let negated = false
    let timed: Pipeline['timed']
    let mayBeEmpty = false
    for (; ; mayBeEmpty = true) {
      mayBeEmpty = this.#expandAliases() || mayBeEmpty
      this.#skipBlanks()
      const keyword = this.#keyword()
      if (keyword !== '!' && keyword !== 'time') break
      this.accept(keyword)
      if (keyword === '!') negated = !negated
      else timed = this.#acceptWord('-p') ? 'time -p' : 'time'
    }
    if (mayBeEmpty && ';\n'.includes(this.char)) return { operator, negated, timed, commands: [] }
    const commands: Command[] = []
    for (;;) {
      const command = this.nested(() => this.#command())
      if (this.#skipBlanks() !== '|' || this.at('||'))
        return { operator, negated, timed, commands: [...commands, command] }
      this.position++
      const pipesErrors = this.dialect === 'bash' && this.accept('&')
      commands.push(pipesErrors ? { ...command, redirects: [...command.redirects, errorsToOutput] } : command)
      this.skipLines()
    }
  }

  #command(): Command {
    this.#expandAliases()
    this.#skipBlanks()
    const { line } = this
    const body = this.#compound() ?? this.#function()
    if (!body) return this.#simple(line)
    const redirects: Redirect[] = []
    for (let redirect = this.#redirect(); redirect; redirect = this.#redirect()) redirects.push(redirect)
    return { ...body, redirects, line }
  }

  #compound(): CommandBody | undefined {
    const start = this.position
    if (this.dialect === 'bash' && this.accept('((')) {
      const expression = this.arithmetic()
      if (this.accept('))')) return { type: 'arithmetic', expression }
      this.position = start
    }
    if (this.accept('(')) {
      const body = this.#body()
      if (!this.accept(')')) throw this.unexpected(')')
      return { type: 'subshell', body }
    }
    const keyword = this.#keyword()
    // After a pipe, `time` is the name of a program.
    if (keyword === undefined || keyword === 'function' || keyword === 'time') return undefined
    this.accept(keyword)
    switch (keyword) {
      case '{':
        return { type: 'group', body: this.#body('}') }
      case 'if':
        return this.#if()
      case 'while':
      case 'until':
        return { type: keyword, condition: this.#body('do'), body: this.#body('done') }
      case 'for':
      case 'select':
        return this.#for(keyword)
      case 'case':
        return this.#case()
      case '[[': {
        const condition = this.#condition('||')
        if (!this.#acceptWord(']]')) throw this.#conditionError()
        return { type: 'condition', condition }
      }
      case 'coproc':
        throw new ParseError(notSupported('coproc'), this.line)
      default:
        this.position = start
        throw this.unexpected()
    }
  }

  #function(): CommandBody | undefined {
    const hasKeyword = this.#keyword() === 'function' && this.accept('function')
    const name = hasKeyword ? this.#skipBlanks() && this.read(plainWord) : this.read(functionHeader)
    if (!name && hasKeyword) throw this.unexpected()
    if (!name) return undefined
    this.read(parentheses)
    this.skipLines()
    if (this.dialect === 'bash' && this.char !== '(' && !this.#keyword()) throw this.unexpected()
    return { type: 'function', name, body: this.nested(() => this.#command()) }
  }

  #if(): CommandBody {
    const branches: { condition: List; body: List }[] = []
    do branches.push({ condition: this.#body('then'), body: this.#body(undefined, 'fi') })
    while (this.#acceptWord('elif'))
    const otherwise = this.#acceptWord('else') ? this.#body() : undefined
    this.#expect('fi')
    return { type: 'if', branches, otherwise }
  }

  #for(type: 'for' | 'select'): CommandBody {
    this.#skipBlanks()
    if (this.at('((') && this.dialect !== 'bash')
      throw new ParseError(
        this.dialect === 'ash' ? 'syntax error: bad for loop variable' : 'Syntax error: Bad for loop variable',
        this.line,
      )
    if (type === 'for' && this.accept('((')) {
      const clauses = [';', ';', '))'].map((end) => {
        const clause = this.arithmetic(';')
        if (!this.accept(end)) throw new ParseError('syntax error: arithmetic expression required', this.line)
        return clause
      })
      return { type: 'arithmetic-for', clauses, body: this.#loopBody() }
    }
    const name = this.#requiredWord().raw
    this.skipLines()
    const words: Word[] | undefined = this.#acceptWord('in') ? [] : undefined
    while (words && !';\n'.includes(this.#skipBlanks())) words.push(this.#requiredWord())
    return { type, name, words, body: this.#loopBody() }
  }

  #loopBody(): List {
    this.#skipBlanks()
    this.accept(';')
    this.skipLines()
    if (this.dialect === 'bash' && this.#acceptWord('{')) return this.#body('}')
    this.#expect('do')
    return this.#body('done')
  }

  #case(): CommandBody {
    const subject = this.#requiredWord()
    const items: CaseItem[] = []
    this.skipLines()
    this.#expect('in')
    for (this.skipLines(); !this.#acceptWord('esac'); this.skipLines()) {
      this.accept('(')
      const patterns = [this.#requiredWord()]
      while (this.#skipBlanks() === '|' && this.accept('|')) patterns.push(this.#requiredWord())
      if (!this.accept(')')) throw this.unexpected(')')
      const body = this.#list()
      const terminator = this.read(caseTerminator)
      if (!terminator && this.#keyword() !== 'esac') throw this.unexpected(';;')
      items.push({ patterns, body, terminator: terminator ?? ';;' })
    }
    return { type: 'case', subject, items }
  }

  #condition(type: '||' | '&&'): Condition {
    const operand = () => (type === '||' ? this.#condition('&&') : this.nested(() => this.#conditionTerm()))
    let left = operand()
    for (let terms = 1; ; terms++) {
      this.skipLines()
      if (!this.accept(type)) return left
      if (terms > maxConditionTerms) throw new ParseError('conditional expression is too long', this.line)
      left = { type, left, right: operand() }
    }
  }

  #conditionTerm(): Condition {
    this.skipLines()
    if (this.#acceptWord('!')) return { type: 'not', operand: this.nested(() => this.#conditionTerm()) }
    if (this.accept('(')) {
      const operand = this.#condition('||')
      if (!this.accept(')')) throw this.#conditionError()
      return { type: 'group', operand }
    }
    const unary = this.read(unaryOperator)
    const left = this.#conditionWord('pattern')
    if (unary) return { type: 'unary', operator: unary, operand: left }
    this.#skipBlanks()
    const operator = this.read(binaryOperator)
    if (!operator) return { type: 'unary', operator: '-n', operand: left }
    return { type: 'binary', operator, left, right: this.#conditionWord(operator === '=~' ? 'regex' : 'pattern') }
  }

  #conditionWord(kind: 'pattern' | 'regex'): Word {
    this.#skipBlanks()
    const word = this.peek(plainWord) === ']]' ? undefined : this.word(kind)
    if (!word) throw this.#conditionError()
    return word
  }

  #conditionError(): ParseError {
    const { message, line, isIncomplete } = this.unexpected()
    return new ParseError(message.replace('error', 'error in conditional expression'), line, isIncomplete)
  }

  #simple(line: number): Command {
    const assignments: Assignment[] = []
    const words: Word[] = []
    const redirects: Redirect[] = []
    for (;;) {
      const redirect = this.#redirect()
      const assignment = redirect || words.length > 0 ? undefined : this.assignment()
      if (redirect) redirects.push(redirect)
      else if (assignment) assignments.push(assignment)
      else {
        const followsAlias = this.position >= this.#aliasContinuesAt
        if (followsAlias) this.#aliasContinuesAt = Number.POSITIVE_INFINITY
        if ((followsAlias || words.length === 0) && this.#expandAliases()) continue
        const word = this.#argument(words[0]?.raw ?? '')
        if (!word) break
        words.push(word)
      }
    }
    if (assignments.length + words.length + redirects.length === 0) throw this.unexpected()
    // bash takes `name (` for the start of a function, and complains about the token after it.
    if (this.dialect === 'bash' && words.length === 1 && this.accept('(')) throw this.unexpected()
    return { type: 'simple', assignments, words, redirects, line }
  }

  #argument(command: string): Word | undefined {
    const isEvaluated = (command === 'eval' || command === 'let') && this.peek(arrayArgument) !== undefined
    const assignment = isEvaluated || declarationCommands.has(command) ? this.assignment() : undefined
    if (!assignment) return this.word()
    const { raw, value } = assignment
    if (!isEvaluated || !Array.isArray(value)) return { raw, parts: [], assignment }
    const literal = (text: string): Part => ({ type: 'text', text, quoted: true })
    const items = value.flatMap((item) => [
      ...(item.key ? [literal('['), ...item.key.parts, literal(']=')] : []),
      ...item.value.parts,
      literal(' '),
    ])
    return { raw, parts: [literal(raw.slice(0, raw.indexOf('(') + 1)), ...items, literal(')')] }
  }

  #redirect(): Redirect | undefined {
    this.#skipBlanks()
    const prefix = this.read(descriptor)
    const operator = this.read(redirectOperators[this.dialect])
    if (!operator) return undefined
    const fd = prefix === undefined ? undefined : prefix[0] === '{' ? prefix.slice(1, -1) : Number(prefix)
    const target = this.#requiredWord()
    if (operator !== '<<' && operator !== '<<-') return { fd, operator, target }
    const delimiter = target.raw.replace(/\\(.)|'([^']*)'|"([^"]*)"/gs, '$1$2$3')
    const document = { delimiter, isLiteral: delimiter !== target.raw, text: '' }
    this.#pendingDocuments.push({ document, stripsTabs: operator === '<<-', line: this.line })
    return { fd, operator, target, document }
  }
}

const errorsToOutput: Redirect = {
  fd: 2,
  operator: '>&',
  target: { raw: '1', parts: [{ type: 'text', text: '1', quoted: false }] },
}

/** Whether an interactive shell would prompt for another line. */
export function isIncomplete(source: string, options: ParserOptions): boolean {
  const parser = new Parser(source, { ...options, isPartial: true })
  try {
    while (parser.next());
    return false
  } catch (error) {
    if (error instanceof ParseError) return error.isIncomplete
    throw error
  }
}

// Parses the Ruby that Vagrantfiles usually consist of.
import { RubyError, unsupported } from './ruby-error.ts'
import { type Token, tokenize } from './tokens.ts'

export type BlockNode = { readonly parameters: readonly string[]; readonly body: readonly Node[] }

/** Operators, indexing and assignments to attributes are calls, as in Ruby. A bare name may be a variable. */
export type CallNode = {
  readonly type: 'call'
  readonly line: number
  readonly receiver?: Node
  readonly name: string
  readonly args: readonly Node[]
  readonly block?: BlockNode
}

export type Node =
  | CallNode
  | { readonly type: 'literal'; readonly value: string | number | boolean | null }
  | { readonly type: 'string' | 'array'; readonly items: readonly Node[] }
  | { readonly type: 'hash'; readonly pairs: readonly (readonly [Node, Node])[] }
  | { readonly type: 'assign'; readonly name: string; readonly value: Node }
  | { readonly type: 'and' | 'or'; readonly left: Node; readonly right: Node }
  | { readonly type: 'if'; readonly condition: Node; readonly yes: readonly Node[]; readonly no: readonly Node[] }
  | { readonly type: 'def'; readonly name: string; readonly block: BlockNode }

/** From the weakest binding to the strongest. */
const binaryOperators = [
  ['..', '...'],
  ['||'],
  ['&&'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['<<'],
  ['+', '-'],
  ['*', '/', '%'],
]
const literals: ReadonlyMap<string, boolean | null> = new Map(Object.entries({ true: true, false: false, nil: null }))
const closingKeywords = /^(do|end|then|else|elsif|if|unless|and|or|while|until|rescue)$/
const otherKeywords =
  /^(class|module|case|when|while|until|for|begin|rescue|return|yield|next|break|require|require_relative|load)$/
const maxDepth = 100

const literal = (value: string | number | boolean | null): Node => ({ type: 'literal', value })

export function parse(source: string): Node[] {
  return new Parser(tokenize(source)).program()
}

class Parser {
  readonly #tokens: readonly Token[]
  #at = 0
  #depth = 0
  /** In the arguments of a call without parentheses, `do` belongs to that call. */
  #isInBareArguments = false

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens
  }

  program(): Node[] {
    const body = this.#statements()
    if (this.#token.type !== 'end') this.#unexpected()
    return body
  }

  get #token(): Token {
    return this.#tokens[Math.min(this.#at, this.#tokens.length - 1)] as Token
  }

  #is(...texts: readonly string[]): boolean {
    const { type, text } = this.#token
    return (type === 'operator' || type === 'name') && texts.includes(text)
  }

  #accept(...texts: readonly string[]): Token | undefined {
    return this.#is(...texts) ? this.#tokens[this.#at++] : undefined
  }

  #expect(text: string): void {
    if (!this.#accept(text)) this.#unexpected(text)
  }

  #unexpected(expected?: string): never {
    const { line, text, type } = this.#token
    if (type === 'name' && otherKeywords.test(text)) unsupported(line, `'${text}'`)
    throw new RubyError(line, `syntax error, unexpected '${text}'${expected ? `, expecting '${expected}'` : ''}`)
  }

  #skipNewlines(): void {
    while (this.#token.type === 'newline') this.#at++
  }

  #name(): string {
    const { type, text } = this.#token
    if (type !== 'name') this.#unexpected()
    this.#at++
    return text
  }

  #statements(): Node[] {
    const body: Node[] = []
    const isOver = () => this.#token.type === 'end' || this.#is('end', 'else', 'elsif', '}')
    for (this.#skipNewlines(); !isOver(); this.#skipNewlines()) {
      let node = this.#condition()
      for (let modifier = this.#accept('if', 'unless'); modifier; modifier = this.#accept('if', 'unless'))
        node = branch(modifier.text, this.#condition(), [node], [])
      body.push(node)
      if (this.#token.type !== 'newline' && !isOver()) this.#unexpected()
    }
    return body
  }

  #condition(): Node {
    const operand = (): Node => {
      const not = this.#accept('not')
      return not
        ? { type: 'call', line: not.line, receiver: this.#expression(), name: '!', args: [] }
        : this.#expression()
    }
    let left = operand()
    for (let operator = this.#accept('and', 'or'); operator; operator = this.#accept('and', 'or'))
      left = { type: operator.text === 'and' ? 'and' : 'or', left, right: operand() }
    return left
  }

  #expression(): Node {
    if (++this.#depth > maxDepth) throw new RubyError(this.#token.line, 'nesting too deep')
    const node = this.#assignmentOrTernary(this.#binary(0))
    this.#depth--
    return node
  }

  #assignmentOrTernary(left: Node): Node {
    if (this.#accept('?')) {
      const yes = [this.#expression()]
      this.#expect(':')
      return branch('if', left, yes, [this.#expression()])
    }
    const operator = this.#accept('=', '+=', '-=', '*=', '||=')
    if (!operator) return left
    const { line, text } = operator
    if (left.type !== 'call') throw new RubyError(line, `syntax error, unexpected '${text}'`)
    this.#skipNewlines()
    const right = this.#expression()
    const combined: Node = { type: 'call', line, receiver: left, name: text.charAt(0), args: [right] }
    const value: Node = text === '=' ? right : text === '||=' ? { type: 'or', left, right } : combined
    return left.receiver
      ? { ...left, name: `${left.name}=`, args: [...left.args, value] }
      : { type: 'assign', name: left.name, value }
  }

  #binary(level: number): Node {
    const operators = binaryOperators[level]
    if (!operators) return this.#unary()
    let left = this.#binary(level + 1)
    for (let operator = this.#accept(...operators); operator; operator = this.#accept(...operators)) {
      this.#skipNewlines()
      const { line, text: name } = operator
      const right = this.#binary(level + 1)
      left =
        name === '&&' || name === '||'
          ? { type: name === '&&' ? 'and' : 'or', left, right }
          : { type: 'call', line, receiver: left, name, args: [right] }
    }
    return left
  }

  #unary(): Node {
    const operator = this.#accept('!', '-')
    if (operator?.text === '-')
      return { type: 'call', line: operator.line, receiver: literal(0), name: '-', args: [this.#postfix()] }
    return operator
      ? { type: 'call', line: operator.line, receiver: this.#postfix(), name: '!', args: [] }
      : this.#postfix()
  }

  #postfix(): Node {
    let node = this.#primary()
    for (;;) {
      const { line, isSpaced } = this.#token
      if (this.#accept('.', '::')) node = this.#call(this.#name(), line, node)
      else if (!isSpaced && this.#accept('['))
        node = { type: 'call', line, receiver: node, name: '[]', args: this.#list(']') }
      else return node
    }
  }

  #primary(): Node {
    const { type, text, line, parts = [] } = this.#token
    if (this.#accept('(')) {
      const inner = this.#nested(() => this.#condition())
      this.#expect(')')
      return inner
    }
    if (this.#accept('[')) return { type: 'array', items: this.#list(']') }
    if (this.#accept('{')) {
      const [hash = { type: 'hash', pairs: [] }, extra] = this.#list('}')
      if (hash.type !== 'hash' || extra) throw new RubyError(line, "syntax error, expecting '=>' in a hash")
      return hash
    }
    if (this.#accept('if', 'unless')) return this.#nested(() => this.#if(text))
    if (this.#accept('def')) return this.#def()
    if (this.#is('/')) unsupported(line, 'a regular expression')
    if (this.#is('%')) unsupported(line, 'this percent literal')
    const isKeyword = type === 'name' && (closingKeywords.test(text) || otherKeywords.test(text))
    if (isKeyword || !['name', 'number', 'symbol', 'string', 'words'].includes(type)) this.#unexpected()
    this.#at++
    if (type === 'number' && text.includes('.')) unsupported(line, 'a floating-point number')
    if (type === 'number') return literal(Number(text.replaceAll('_', '')))
    // A symbol is treated as the string of its name.
    if (type === 'symbol') return literal(text.slice(1))
    if (type === 'words') return { type: 'array', items: (text.match(/\S+/g) ?? []).map(literal) }
    if (type === 'string')
      return {
        type,
        items: parts.flatMap((part) =>
          typeof part === 'string' ? literal(part) : new Parser(part).program().slice(-1),
        ),
      }
    const value = literals.get(text)
    return value === undefined ? this.#call(text, line) : literal(value)
  }

  #nested<T>(read: () => T, isInBareArguments = false): T {
    const before = this.#isInBareArguments
    this.#isInBareArguments = isInBareArguments
    const result = read()
    this.#isInBareArguments = before
    return result
  }

  #call(name: string, line: number, receiver?: Node): Node {
    const { type, text, isSpaced } = this.#token
    const startsArgument =
      ['string', 'symbol', 'number', 'label', 'words'].includes(type) ||
      (type === 'name' && !closingKeywords.test(text)) ||
      (receiver !== undefined && this.#is('['))
    let args: Node[] = []
    if (!isSpaced && this.#accept('(')) args = this.#list(')')
    else if (isSpaced && (startsArgument || this.#is('('))) args = this.#nested(() => this.#list(), true)
    const opener = this.#accept('{') ?? (this.#isInBareArguments ? undefined : this.#accept('do'))
    const block = opener && this.#nested(() => this.#block(opener.text === '{' ? '}' : 'end'))
    return { type: 'call', line, name, args, ...(receiver && { receiver }), ...(block && { block }) }
  }

  /** Arguments or items. Pairs at the end become one hash. */
  #list(closer?: string): Node[] {
    const items: Node[] = []
    const pairs: [Node, Node][] = []
    const value = (): Node => {
      this.#skipNewlines()
      return closer ? this.#nested(() => this.#expression()) : this.#expression()
    }
    do {
      this.#skipNewlines()
      if (closer && this.#is(closer)) break
      const { type, text } = this.#token
      if (type === 'label') this.#at++
      const item = type === 'label' ? literal(text) : value()
      const isKey =
        type === 'label' || this.#accept('=>') || (type === 'string' && !this.#token.isSpaced && this.#accept(':'))
      if (isKey) pairs.push([item, value()])
      else items.push(item)
      if (closer) this.#skipNewlines()
    } while (this.#accept(','))
    if (closer) this.#expect(closer)
    return pairs.length > 0 ? [...items, { type: 'hash', pairs }] : items
  }

  #parameters(): string[] {
    const names: string[] = []
    if (this.#token.type === 'name')
      do names.push(this.#name())
      while (this.#accept(','))
    if (this.#is('=', '*', '(')) unsupported(this.#token.line, 'a default, splat or nested parameter')
    return names
  }

  #block(closer: string): BlockNode {
    const hasParameters = this.#accept('|')
    const parameters = hasParameters ? this.#parameters() : []
    if (hasParameters) this.#expect('|')
    const body = this.#statements()
    this.#expect(closer)
    return { parameters, body }
  }

  #def(): Node {
    const name = this.#name()
    const hasParentheses = this.#accept('(')
    const parameters = this.#parameters()
    if (hasParentheses) this.#expect(')')
    return { type: 'def', name, block: { parameters, body: this.#block('end').body } }
  }

  #if(keyword: string): Node {
    const condition = this.#condition()
    this.#accept('then')
    const yes = this.#statements()
    if (this.#accept('elsif')) return branch(keyword, condition, yes, [this.#if('if')])
    const no = this.#accept('else') ? this.#statements() : []
    this.#expect('end')
    return branch(keyword, condition, yes, no)
  }
}

function branch(keyword: string, condition: Node, yes: readonly Node[], no: readonly Node[]): Node {
  return keyword === 'if' ? { type: 'if', condition, yes, no } : { type: 'if', condition, yes: no, no: yes }
}

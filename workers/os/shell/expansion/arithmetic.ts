// Shell arithmetic on 64-bit integers. Like bash's expr.c, it evaluates while it parses.
import { ShellError } from '../state/errors.ts'

export type ArithmeticScope = {
  /** `reference` is a name, possibly with a subscript. */
  get(reference: string): string
  set(reference: string, value: string): void
  /** Shared by the evaluations that start each other through variables and subscripts. */
  readonly usage: { depth: number; steps: number }
}

export class ArithmeticError extends ShellError {
  readonly expression: string
  readonly problem: string

  constructor(expression: string, problem: string, token: string) {
    super(`${expression}: ${problem} (error token is "${token}")`)
    this.expression = expression
    this.problem = problem
  }
}

const maxDepth = 400
const maxSteps = 200_000
const precedence: Readonly<Record<string, number>> = Object.fromEntries(
  ['||', '&&', '|', '^', '&', '== !=', '<= >= < >', '<< >>', '+ -', '* / %', '**'].flatMap((level, index) =>
    level.split(' ').map((operator) => [operator, index + 1]),
  ),
)
const tokenPattern = /\d[\w@#]*|[A-Za-z_]\w*|\+\+|--|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|[~?:,()]/y
const assignmentOperator = /^(?:<<|>>|[-+*/%&|^])?=$/
const digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'

/** Throws an {@link ArithmeticError}. An empty expression is 0. */
export function evaluateArithmetic(expression: string, scope: ArithmeticScope): bigint {
  if (/^-?[1-9]\d{0,17}$/.test(expression)) return BigInt(expression)
  return new Evaluation(expression.trimStart(), scope).run()
}

class Evaluation {
  readonly #source: string
  readonly #scope: ArithmeticScope
  #position = 0
  #token = ''
  #tokenStart = 0
  /** Above 0 in an operand that short-circuiting skips. */
  #skipping = 0

  constructor(source: string, scope: ArithmeticScope) {
    this.#source = source
    this.#scope = scope
  }

  run(): bigint {
    this.#advance()
    if (this.#token === '') return 0n
    const value = this.#sequence()
    if (this.#token === '') return value
    throw this.#error(
      assignmentOperator.test(this.#token) ? 'attempted assignment to non-variable' : 'syntax error in expression',
    )
  }

  #error(problem: string, from = this.#tokenStart): ArithmeticError {
    return new ArithmeticError(this.#source, problem, this.#source.slice(from))
  }

  /** Returns the token that it leaves. */
  #advance(): string {
    const [source, previous] = [this.#source, this.#token]
    while (/\s/.test(source.charAt(this.#position))) this.#position++
    this.#token = ''
    if (this.#position >= source.length) return previous
    this.#tokenStart = tokenPattern.lastIndex = this.#position
    let token = tokenPattern.exec(source)?.[0]
    const followsOperand = /^[\w)]/.test(previous)
    if (token === undefined)
      throw this.#error(`syntax error: ${followsOperand ? 'invalid arithmetic operator' : 'operand expected'}`)
    if (isName(token) && source[this.#position + token.length] === '[') token = this.#withSubscript(token)
    // In `1--2`, these are two signs.
    if (
      (token === '++' || token === '--') &&
      !isName(previous) &&
      !isName(source.slice(this.#position + 2).trimStart())
    )
      token = token.charAt(0)
    this.#position += token.length
    this.#token = token
    return previous
  }

  #withSubscript(name: string): string {
    let depth = 0
    for (let at = this.#position + name.length; at < this.#source.length; at++) {
      depth += this.#source[at] === '[' ? 1 : this.#source[at] === ']' ? -1 : 0
      if (depth === 0) return this.#source.slice(this.#position, at + 1)
    }
    throw this.#error('bad array subscript')
  }

  #accept(token: string): boolean {
    return this.#token === token && this.#advance() === token
  }

  #nested(evaluate: () => bigint, isSkipped = false): bigint {
    const { usage } = this.#scope
    if (++usage.depth > maxDepth || ++usage.steps > maxSteps) throw this.#error('expression recursion level exceeded')
    this.#skipping += Number(isSkipped)
    const value = evaluate()
    this.#skipping -= Number(isSkipped)
    usage.depth--
    return value
  }

  #sequence(): bigint {
    let value = this.#assignment()
    while (this.#accept(',')) value = this.#assignment()
    return value
  }

  #assignment(): bigint {
    if (!isName(this.#token)) return this.#conditional()
    const [position, start] = [this.#position, this.#tokenStart]
    const name = this.#advance()
    if (!assignmentOperator.test(this.#token)) {
      this.#position = position
      this.#tokenStart = start
      this.#token = name
      return this.#conditional()
    }
    const operator = this.#advance().slice(0, -1)
    const old = operator === '' ? 0n : this.#load(name)
    const rightStart = this.#tokenStart
    const right = this.#nested(() => this.#assignment())
    return this.#store(name, operator === '' ? right : this.#apply(operator, old, right, rightStart))
  }

  #conditional(): bigint {
    const condition = this.#binary(1)
    if (!this.#accept('?')) return condition
    const first = this.#nested(() => this.#sequence(), condition === 0n)
    if (!this.#accept(':')) throw this.#error("`:' expected for conditional expression")
    const second = this.#nested(() => this.#conditional(), condition !== 0n)
    return condition === 0n ? second : first
  }

  #binary(minimum: number): bigint {
    let left = this.#nested(() => this.#unary())
    for (;;) {
      const level = Object.hasOwn(precedence, this.#token) ? (precedence[this.#token] ?? 0) : 0
      if (level < minimum) return left
      const operator = this.#advance()
      const rightStart = this.#tokenStart
      const isSkipped = operator === '&&' ? left === 0n : operator === '||' && left !== 0n
      const right = this.#nested(() => this.#binary(operator === '**' ? level : level + 1), isSkipped)
      left = this.#apply(operator, left, right, rightStart)
    }
  }

  #unary(): bigint {
    const token = this.#token
    if (/^[-+!~]$/.test(token)) {
      this.#advance()
      const value = this.#nested(() => this.#unary())
      return BigInt.asIntN(
        64,
        token === '-' ? -value : token === '~' ? ~value : token === '!' ? BigInt(value === 0n) : value,
      )
    }
    if (this.#accept('(')) {
      const value = this.#sequence()
      if (!this.#accept(')')) throw this.#error("missing `)'")
      return value
    }
    if (this.#accept('++') || this.#accept('--')) {
      if (!isName(this.#token)) throw this.#error('syntax error: operand expected')
      const name = this.#advance()
      return this.#store(name, this.#load(name) + (token === '++' ? 1n : -1n))
    }
    if (!/^\w/.test(token)) throw this.#error('syntax error: operand expected')
    const value = isName(token) ? this.#load(token) : this.#number(token)
    this.#advance()
    if (isName(token) && /^(\+\+|--)$/.test(this.#token))
      this.#store(token, value + (this.#advance() === '++' ? 1n : -1n))
    return value
  }

  #number(token: string): bigint {
    const [, radix, text = ''] = /^(\d+#|0[xX]|0)?(.*)$/.exec(token) ?? []
    const base = radix === undefined ? 10 : radix === '0' ? 8 : radix.endsWith('#') ? Number.parseInt(radix, 10) : 16
    const fail = (problem: string) => new ArithmeticError(this.#source.slice(0, this.#position), problem, token)
    if (base < 2 || base > 64) throw fail('invalid arithmetic base')
    if (text === '' && radix?.endsWith('#')) throw fail('invalid integer constant')
    let value = 0n
    for (const char of base <= 36 ? text.toLowerCase() : text) {
      const digit = digits.indexOf(char)
      if (digit < 0 || digit >= base) throw fail(digit < 0 ? 'invalid number' : 'value too great for base')
      value = BigInt.asIntN(64, value * BigInt(base) + BigInt(digit))
    }
    return value
  }

  #load(reference: string): bigint {
    return this.#skipping > 0 ? 0n : this.#nested(() => evaluateArithmetic(this.#scope.get(reference), this.#scope))
  }

  #store(reference: string, value: bigint): bigint {
    const wrapped = BigInt.asIntN(64, value)
    if (this.#skipping === 0) this.#scope.set(reference, `${wrapped}`)
    return wrapped
  }

  #apply(operator: string, left: bigint, right: bigint, rightStart: number): bigint {
    if (this.#skipping > 0) return 0n
    if (right === 0n && (operator === '/' || operator === '%')) throw this.#error('division by 0', rightStart)
    if (right < 0n && operator === '**') throw this.#error('exponent less than 0')
    return BigInt.asIntN(64, BigInt(operations[operator]?.(left, right) ?? 0))
  }
}

function isName(token: string): boolean {
  return /^[A-Za-z_]/.test(token)
}

function power(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n
  return BigInt.asIntN(64, power(BigInt.asIntN(64, base * base), exponent >> 1n) * (exponent & 1n ? base : 1n))
}

const operations: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>> = {
  '||': (a, b) => a !== 0n || b !== 0n,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': power,
}

// bc: decimal arithmetic with variables, `if` and `print`. It has no loops or functions other than sqrt.
import { notSupported, notSupportedPlural } from '#workers/apimachinery/not-supported.ts'
import type { Commands } from '../../admin/command.ts'
import { type Context, tool } from '../context.ts'
import { ToolError } from '../tool-error.ts'

/** `units / 10 ** scale`. */
type Decimal = { readonly units: bigint; readonly scale: number }
type Expression = () => Decimal

const maxDigits = 10_000
/** From the lowest precedence. */
const levels = [['||'], ['&&'], ['==', '!=', '<=', '>=', '<', '>'], ['+', '-'], ['*', '/', '%']]

const integer = (value: bigint | number | boolean): Decimal => ({ units: BigInt(value), scale: 0 })

function rescale({ units, scale }: Decimal, wanted: number): Decimal {
  const factor = 10n ** BigInt(Math.abs(wanted - scale))
  return { units: wanted >= scale ? units * factor : units / factor, scale: wanted }
}

function calculate(a: Decimal, operator: string, b: Decimal, scale: number): Decimal {
  const common = Math.max(a.scale, b.scale)
  const [x, y] = [rescale(a, common).units, rescale(b, common).units]
  if (`${x}${y}`.length > 2 * maxDigits) throw new ToolError(`a number exceeds the limit of ${maxDigits} digits`)
  if (y === 0n && '/%'.includes(operator)) throw new ToolError('Runtime error: Divide by zero', 0)
  switch (operator) {
    case '+':
    case '-':
      return { units: operator === '+' ? x + y : x - y, scale: common }
    case '*':
      return rescale(
        { units: a.units * b.units, scale: a.scale + b.scale },
        Math.min(a.scale + b.scale, Math.max(scale, common)),
      )
    case '/':
      return { units: (x * 10n ** BigInt(scale)) / y, scale }
    case '%':
      return calculate(a, '-', { units: calculate(a, '/', b, scale).units * b.units, scale: scale + b.scale }, scale)
    case '^': {
      const power = Number(rescale(b, 0).units)
      if (Math.abs(power) * Math.max(`${a.units}`.length, a.scale) > maxDigits)
        throw new ToolError(`a number exceeds the limit of ${maxDigits} digits`)
      const exact = { units: a.units ** BigInt(Math.abs(power)), scale: a.scale * Math.abs(power) }
      return power < 0
        ? calculate(integer(1), '/', exact, scale)
        : rescale(exact, Math.min(exact.scale, Math.max(scale, a.scale)))
    }
    case '&&':
    case '||':
      return integer(operator === '&&' ? x !== 0n && y !== 0n : x !== 0n || y !== 0n)
    default:
      return integer(operator === '!=' ? x !== y : operator.includes(x < y ? '<' : x > y ? '>' : '='))
  }
}

function squareRoot(value: Decimal, least: number): Decimal {
  if (value.units < 0n) throw new ToolError('Runtime error: Square root of a negative number', 0)
  const scale = Math.max(least, value.scale)
  const square = rescale(value, 2 * scale).units
  let root = 10n ** BigInt(Math.ceil(`${square}`.length / 2))
  while (root * root > square) root = (root + square / root) / 2n
  return { units: root, scale }
}

class Calculator {
  readonly #io: Context
  readonly #variables = new Map<string, Decimal>()
  #tokens: string[] = []
  hasQuit = false

  constructor(io: Context) {
    this.#io = io
    for (const [name, value] of Object.entries({ scale: io.options.has('l') ? 20 : 0, ibase: 10, obase: 10 }))
      this.#variables.set(name, integer(value))
  }

  run(line: string): void {
    this.#tokens =
      line.replace(/#.*|\/\*.*?\*\//g, '').match(/"[^"]*"|[\dA-F.]+|[a-z]\w*|[-+*/%^<>=!]=|&&|\|\||\S/g) ?? []
    while (this.#tokens.length > 0 && !this.hasQuit) {
      const statement = this.#statement()
      if (this.#tokens.length > 0) this.#expect(';')
      statement()
    }
  }

  #setting(name: string): number {
    const value = Number(rescale(this.#variables.get(name) ?? integer(0), 0).units)
    if (name === 'scale' ? value < 0 || value > maxDigits : value < 2 || value > 16)
      throw new ToolError(`${name} is out of range`)
    return value
  }

  #format({ units, scale }: Decimal): string {
    const base = this.#setting('obase')
    if (base !== 10 && scale > 0) throw new ToolError(notSupportedPlural('fractions in other bases'))
    if (units === 0n) return '0'
    const digits = (units < 0n ? -units : units).toString(base).toUpperCase().padStart(scale, '0')
    return (units < 0n ? '-' : '') + (scale > 0 ? `${digits.slice(0, -scale)}.${digits.slice(-scale)}` : digits)
  }

  #accept(...tokens: readonly string[]): string | undefined {
    return tokens.includes(this.#tokens[0] ?? '') ? this.#tokens.shift() : undefined
  }

  #expect(token: string): void {
    if (!this.#accept(token)) throw new ToolError('syntax error')
  }

  #statement(): () => void {
    if (this.#tokens[0] === ';') return () => {}
    if (this.#accept('quit', 'halt')) return () => void (this.hasQuit = true)
    if (this.#accept('if')) {
      const [test, yes] = [this.#primary(), this.#statement()]
      const no = this.#accept('else') ? this.#statement() : undefined
      return () => (test().units !== 0n ? yes() : no?.())
    }
    if (this.#accept('print')) {
      const items: (string | Expression)[] = []
      do
        items.push(
          this.#tokens[0]?.startsWith('"')
            ? (this.#tokens.shift() ?? '').slice(1, -1).replaceAll('\\n', '\n')
            : this.#binary(0),
        )
      while (this.#accept(','))
      return () => this.#io.out(items.map((item) => (typeof item === 'string' ? item : this.#format(item()))).join(''))
    }
    const [name = '', operator = ''] = this.#tokens
    const isAssignment = /^[a-z]/.test(name) && /^[-+*/%^]?=$/.test(operator)
    if (isAssignment) this.#tokens.splice(0, 2)
    const value = this.#binary(0)
    if (!isAssignment) return () => this.#io.print(this.#format(value()).replace(/.{68}(?=.)/g, '$&\\\n'))
    const old = (): Decimal => this.#variables.get(name) ?? integer(0)
    return () =>
      void this.#variables.set(
        name,
        operator === '=' ? value() : calculate(old(), operator.charAt(0), value(), this.#setting('scale')),
      )
  }

  #combine(left: Expression, operator: string, right: Expression): Expression {
    return () => calculate(left(), operator, right(), this.#setting('scale'))
  }

  #binary(level: number): Expression {
    const operators = levels[level]
    if (!operators) {
      const base = this.#primary()
      return this.#accept('^') ? this.#combine(base, '^', this.#binary(level)) : base
    }
    let left = this.#binary(level + 1)
    for (let operator = this.#accept(...operators); operator; operator = this.#accept(...operators))
      left = this.#combine(left, operator, this.#binary(level + 1))
    return left
  }

  #primary(): Expression {
    const token = this.#tokens.shift() ?? ''
    if (token === '-' || token === '!')
      return this.#combine(() => integer(0), token === '-' ? '-' : '==', this.#primary())
    if (token === '(') {
      const inner = this.#binary(0)
      this.#expect(')')
      return inner
    }
    if (token === 'sqrt') {
      const inner = this.#primary()
      return () => squareRoot(inner(), this.#setting('scale'))
    }
    if (/^[a-z]/.test(token)) {
      if (this.#tokens[0] === '(' || token === 'define') throw new ToolError(notSupported(`'${token}'`))
      return () => this.#variables.get(token) ?? integer(0)
    }
    const [, whole, fraction = ''] = /^(?=.)([\dA-F]*)(?:\.(\d*))?$/.exec(token) ?? []
    if (whole === undefined) throw new ToolError('syntax error')
    return () => {
      const base = BigInt(fraction === '' ? this.#setting('ibase') : 10)
      return {
        units: [...whole, ...fraction].reduce((sum, digit) => sum * base + BigInt(`0x${digit}`), 0n),
        scale: fraction.length,
      }
    }
  }
}

const bc = tool({ usage: '[FILE]...', flags: 'l|mathlib', harmless: 'q|quiet' }, (io) => {
  const calculator = new Calculator(io)
  const visit = (line: string): boolean => {
    try {
      calculator.run(line)
    } catch (error) {
      if (!(error instanceof ToolError)) throw error
      io.warn(error.message, error.exitCode)
    }
    return !calculator.hasQuit
  }
  return io.eachFile((file) => calculator.hasQuit || io.eachLine(file, visit), [...io.operands, '-'])
})

export const commands: Commands = { bc }

// expr: integer arithmetic, comparisons and string matching.
import type { Commands } from '../../admin/command.ts'
import { type Context, tool } from '../context.ts'
import { Regex } from '../regex/regex.ts'

/** From the lowest precedence. */
const levels = [['|'], ['&'], ['<', '<=', '=', '==', '!=', '>=', '>'], ['+', '-'], ['*', '/', '%'], [':']]

const isInteger = (text: string): boolean => /^-?\d+$/.test(text)
const isNull = (text: string): boolean => /^(-?0+)?$/.test(text)

function match(text: string, pattern: string): string {
  const regex = new Regex(pattern.startsWith('^') ? pattern : `^${pattern}`, 'basic')
  const found = regex.exec(text)
  return regex.groupCount > 0 ? (found?.groups[0] ?? '') : `${found?.end ?? 0}`
}

function apply(io: Context, left: string, operator: string, right: string): string {
  if (operator === '|') return isNull(left) ? (isNull(right) ? '0' : right) : left
  if (operator === '&') return isNull(left) || isNull(right) ? '0' : left
  if (operator === ':') return match(left, right)
  const areIntegers = isInteger(left) && isInteger(right)
  if (/[<=>]/.test(operator)) {
    const [a, b] = areIntegers ? [BigInt(left), BigInt(right)] : [left, right]
    return (operator === '!=' ? a !== b : operator.includes(a < b ? '<' : a > b ? '>' : '=')) ? '1' : '0'
  }
  if (!areIntegers) throw io.failure('non-integer argument')
  const [a, b] = [BigInt(left), BigInt(right)]
  if ('+-*'.includes(operator)) return `${operator === '+' ? a + b : operator === '-' ? a - b : a * b}`
  if (b === 0n) throw io.failure('division by zero')
  return `${operator === '/' ? a / b : a % b}`
}

function evaluate(io: Context): string {
  const words = io.operands
  let at = 0
  const next = (): string => {
    const word = words[at++]
    if (word === undefined) throw io.failure(`syntax error: missing argument after '${words.at(-1)}'`)
    return word
  }
  const primary = (): string => {
    const word = next()
    if (word === '+') return next()
    if (word === 'length') return `${[...primary()].length}`
    if (word === 'match') return match(primary(), primary())
    if (word === 'index') {
      const [text, chars] = [primary(), primary()]
      return `${[...text].findIndex((char) => chars.includes(char)) + 1}`
    }
    if (word === 'substr') {
      const [text, start, length] = [primary(), Number(primary()), Number(primary())]
      return start > 0 && length > 0 ? [...text].slice(start - 1, start - 1 + length).join('') : ''
    }
    if (word !== '(') return word
    const value = binary(0)
    if (words[at++] !== ')') throw io.failure(`syntax error: expecting ')' after '${words[at - 2]}'`)
    return value
  }
  const binary = (level: number): string => {
    const operators = levels[level]
    if (!operators) return primary()
    let value = binary(level + 1)
    while (operators.includes(words[at] ?? '')) value = apply(io, value, next(), binary(level + 1))
    return value
  }
  const value = binary(0)
  if (at < words.length) throw io.failure(`syntax error: unexpected argument '${words[at]}'`)
  return value
}

const expr = tool(
  {
    usage: 'EXPRESSION',
    failureCode: 2,
    stopAtOperand: true,
    rewrite: (args) => (args[0] === '--' || (args.length === 1 && args[0]?.startsWith('--')) ? args : ['--', ...args]),
  },
  (io) => {
    io.expectOperands(1)
    const value = evaluate(io)
    io.print(value)
    return isNull(value) ? 1 : 0
  },
)

export const commands: Commands = { expr }

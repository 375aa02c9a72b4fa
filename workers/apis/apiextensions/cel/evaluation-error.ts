// Formats evaluation errors as cel-go does. The caller appends the rule. Like
// apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go.
import { EvaluationError } from '@marcbachmann/cel-js'

/** The error codes that cel-go reports as "no such overload". */
const mismatches: ReadonlySet<string> = new Set([
  'no_such_overload',
  'invalid_logical_operand',
  'invalid_condition_type',
])

/** The target type of each failed string conversion. */
const conversions: Readonly<Record<string, string>> = {
  'int() type error': 'int',
  'double() type error': 'double',
  'bool() conversion error': 'bool',
  'Invalid duration string': 'google.protobuf.Duration',
  'timestamp() requires a string': 'google.protobuf.Timestamp',
}

/** The error's message in cel-go's wording, without further context. */
export function evaluationProblem(error: unknown): string {
  return wordsOf(summaryOf(error).split('\n')[0] ?? '')
}

function summaryOf(error: unknown): string {
  return error instanceof EvaluationError ? error.summary : error instanceof Error ? error.message : ''
}

export function describeEvaluationError(error: unknown): string {
  const text = summaryOf(error)
  const code = error instanceof EvaluationError ? error.code : ''
  if (mismatches.has(code)) return noOverload('no such overload')
  const called = /^found no matching overload for '(?:[^']*\.)?(\w+)\(/.exec(text)?.[1]
  return called === undefined ? `${wordsOf(text)} evaluating rule:` : noOverload(`no such overload: ${called}`)
}

function noOverload(what: string): string {
  return `'${what}': call arguments did not match a supported operator, function or macro signature for rule:`
}

function wordsOf(text: string): string {
  const bounds = /index out of bounds, index (-?\d+)/.exec(text)?.[1]
  if (bounds !== undefined) return `index out of bounds: ${bounds}`
  const type = Object.entries(conversions).find(([beginning]) => text.startsWith(beginning))?.[1]
  if (type !== undefined) return `type conversion error from 'string' to '${type}'`
  return text
    .replace(/^No such key/, 'no such key')
    .replace(/^modulo by zero/, 'modulus by zero')
    .replace(/^integer overflow: .*/, 'integer overflow')
}

// Formats compilation errors as cel-go does.

import type { ASTNode, TypeError as CelTypeError, ParseError } from '@marcbachmann/cel-js'
import { newCelEnvironment } from './environment.ts'
import type { Mistake } from './syntax-error.ts'
import { syntaxMistakes } from './syntax-error.ts'
import type { WrongType } from './type-check.ts'

/**
 * ```
 * ERROR: <input>:1:5: undefined field 'nope'
 *  | self.nope
 *  | ....^
 * ```
 */
export function describeSyntaxError(expression: string, error: ParseError): string {
  return describeMistakes(expression, mistakesOf(expression, error))
}

export function typeMistakesOf(expression: string, { error, node, askedBy }: WrongType): readonly Mistake[] {
  const found = conditionMistake(error.summary, node) ?? mistakesOf(expression, error)
  return askedBy === undefined ? found : found.map(({ message }) => ({ message, offset: placeOf(askedBy) }))
}

/** Errors are listed in source order. */
export function describeMistakes(expression: string, mistakes: readonly Mistake[]): string {
  return [...mistakes]
    .sort((a, b) => a.offset - b.offset)
    .map((mistake) => formatMistake(expression, mistake))
    .join('\n')
}

function formatMistake(expression: string, { message, offset }: Mistake): string {
  const before = expression.slice(0, offset)
  const line = before.split('\n').length
  const column = offset - (before.lastIndexOf('\n') + 1)
  const text = expression.split('\n')[line - 1] ?? ''
  return `ERROR: <input>:${line}:${column + 1}: ${message}\n | ${text}\n | ${'.'.repeat(column)}^`
}

function mistakesOf(expression: string, error: ParseError | CelTypeError): readonly Mistake[] {
  const offset = Math.max(0, Math.min(error.range?.start ?? 0, expression.length))
  const node = error.node?.op === undefined ? undefined : (error.node as ASTNode)
  const known = node && typeMistakes(error.summary, node)
  if (known !== undefined && known.length > 0) return known
  const { message, shift } = wordsOf(error.summary, expression.slice(offset), expression[offset - 1] === '.')
  return message === undefined
    ? syntaxMistakes(expression, offset, error.summary)
    : [{ message, offset: offset + shift }]
}

/**
 * The error for a condition that is not a bool. `all` and `exists` report it directly. Other macros expand to a ternary, so they
 * report a missing overload for that.
 */
function conditionMistake(summary: string, node: ASTNode): readonly Mistake[] | undefined {
  if (summary.startsWith('Ternary condition') && node.op === '?:')
    return [noOverload('_?_:_', node.args.map(typeOf), placeOf(node))]
  const found = /predicate must return bool, got '(.*)'$/.exec(summary)?.[1]
  if (found === undefined || node.op !== 'rcall' || node.args[0] === 'all' || node.args[0] === 'exists')
    return undefined
  const [name, range, parts] = node.args
  const counts = name === 'exists_one' || name === 'existsOne'
  const result = counts ? 'int' : name === 'filter' ? typeOf(range) : `list(${typeOf(parts.at(-1) ?? node)})`
  return [noOverload('_?_:_', [goType(found), result, result], placeOf(node))]
}

function noOverload(name: string, types: readonly string[], offset: number): Mistake {
  return { message: `found no matching overload for '${name}' applied to '(${types.join(', ')})'`, offset }
}

/** Errors whose messages include operand types. Empty for any other error. */
function typeMistakes(summary: string, node: ASTNode): readonly Mistake[] {
  const mismatch = (name: string, of: readonly ASTNode[]) => [noOverload(name, of.map(typeOf), placeOf(node))]
  const operator = /^no such overload: (.+) (==|!=|<=|>=|<|>|\+|-|\*|\/|%|in) (.+)$/.exec(summary)
  if (operator !== null) {
    const [, left = '', sign = '', right = ''] = operator
    return [noOverload(sign === 'in' ? '@in' : `_${sign}_`, [goType(left), goType(right)], placeOf(node))]
  }
  if (summary.startsWith('Logical operator') && (node.op === '&&' || node.op === '||'))
    return node.args.filter((one) => !['bool', 'dyn'].includes(typeOf(one))).map((one) => noBool(typeOf(one), one))
  const predicate = /predicate must return bool, got '(.*)'$/.exec(summary)?.[1]
  if (predicate !== undefined) return [noBool(goType(predicate), node)]
  if (summary.startsWith('Ternary') && node.op === '?:') return mismatch('_?_:_', node.args)
  if (summary.startsWith('no such overload') && (node.op === '!_' || node.op === '-_'))
    return mismatch(node.op, [node.args])
  if (/^(?:List index must be|Cannot index type)/.test(summary)) {
    if (node.op === '[]') return mismatch('_[_]', node.args)
    if (node.op === '.')
      return [{ message: `type '${typeOf(node.args[0])}' does not support field selection`, offset: placeOf(node) }]
  }
  if (summary.startsWith('found no matching overload') && node.op === 'rcall' && functionNames().has(node.args[0])) {
    const [name, receiver, values] = node.args
    if (receiver.op === 'id' && namespaces.has(receiver.args)) return mismatch(`${receiver.args}.${name}`, values)
    const applied = `${typeOf(receiver)}.(${values.map(typeOf).join(', ')})`
    return [{ message: `found no matching overload for '${name}' applied to '${applied}'`, offset: placeOf(node) }]
  }
  if (summary.startsWith("expected type 'optional<")) return [{ message: goType(summary), offset: placeOf(node) }]
  if (summary === 'has() invalid argument')
    return [{ message: 'invalid argument to has() macro', offset: placeOf(node) }]
  if (summary.endsWith('invalid predicate iteration variable'))
    return [{ message: 'argument must be a simple name', offset: placeOf(node) }]
  if (summary.startsWith('duplicate variable name')) return [{ message: summary, offset: placeOf(node) }]
  const range = /^Expression of type '(.*)' (cannot be range of a comprehension .*)\.$/.exec(summary)
  if (range === null) return []
  return [{ message: `expression of type '${goType(range[1] ?? '')}' ${range[2]}`, offset: placeOf(node) }]
}

/** These prefixes are part of function names, and are not variables. */
const namespaces: ReadonlySet<string> = new Set(['lists', 'sets', 'strings'])

function noBool(type: string, node: ASTNode): Mistake {
  return { message: `expected type 'bool' but found '${type}'`, offset: placeOf(node) }
}

/** The offset that cel-go reports for a node: its operator, the dot of a selection, or the parenthesis of a call. */
export function placeOf(node: ASTNode): number {
  const after = (one: ASTNode, text: string) => Math.max(node.start, node.input.indexOf(text, one.end))
  switch (node.op) {
    case 'value':
    case 'id':
    case 'list':
    case 'map':
    case '!_':
    case '-_':
      return node.start
    case 'call':
      return node.input.indexOf('(', node.start)
    case 'rcall':
      return after(node.args[1], '(')
    case '[]':
    case '[?]':
      return after(node.args[0], '[')
    case '?:':
      return after(node.args[0], '?')
    default:
      return after(node.args[0], node.op)
  }
}

/** The checker stores the inferred type on each node. */
export function typeOf(node: ASTNode): string {
  const { checkedType } = node as { readonly checkedType?: { readonly name: string } }
  return goType(checkedType?.name ?? 'dyn')
}

/** `list<string>` is `list(string)` in cel-go. */
function goType(name: string): string {
  return name
    .replace(/google\.protobuf\.(Timestamp|Duration)/g, (_, type: string) => type.toLowerCase())
    .replace(/\boptional</g, 'optional_type<')
    .replaceAll('<', '(')
    .replaceAll('>', ')')
}

/** cel-go's message, and its offset from the marked source. A syntax error has no message. */
function wordsOf(
  summary: string,
  source: string,
  isSelected: boolean,
): { readonly message?: string; readonly shift: number } {
  const field = /^No such key: (.*)$/.exec(summary)?.[1]
  if (field !== undefined)
    return { message: `undefined field '${field}'`, shift: isSelected ? -1 : dotBefore(source, field) }
  const name = /^Unknown variable: (.*)$/.exec(summary)?.[1]
  if (name !== undefined) return { message: `undeclared reference to '${name}' (in container '')`, shift: 0 }
  const call = /^found no matching overload for '(?:([\w.<>, ]+)\.)?(\w+)\((.*)\)'$/.exec(summary)
  if (call === null) return { shift: 0 }
  const [, receiver, called = '', values = ''] = call
  const applied = receiver === undefined ? `(${goType(values)})` : `${goType(receiver)}.(${goType(values)})`
  const shift = Math.max(0, source.indexOf(`${called}(`) + called.length)
  if (!functionNames().has(called)) return { message: `undeclared reference to '${called}' (in container '')`, shift }
  return { message: `found no matching overload for '${called}' applied to '${applied}'`, shift }
}

let known: ReadonlySet<string> | undefined

function functionNames(): ReadonlySet<string> {
  known ??= new Set(
    newCelEnvironment()
      .getDefinitions()
      .functions.map(({ name }) => name),
  )
  return known
}

function dotBefore(source: string, field: string): number {
  return Math.max(0, source.indexOf(`.${field}`))
}

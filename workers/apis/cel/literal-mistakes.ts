// Static checks that follow type checking: list and map literals of mixed types, invalid map keys, and invalid constant
// arguments. Like cel-go/cel/validator.go.
import type { ASTNode } from '@marcbachmann/cel-js'
import { goRegExpError } from '../../lib/go-regexp.ts'
import { placeOf, typeOf } from './compile-error.ts'
import { formatMistake } from './format-mistake.ts'
import type { Mistake } from './syntax-error.ts'
import { childrenOf, nodesIn } from './syntax-tree.ts'

export function literalMistakes(ast: ASTNode): readonly Mistake[] {
  return [...nodesIn(ast).flatMap(wrongConstants), ...mixedAggregates(ast)]
}

/** An error from folding constants or compiling regular expressions, which happens once before evaluation. */
export function preparationError(ast: ASTNode): string | undefined {
  for (const { op, args } of nodesIn(ast)) {
    if (op === 'rcall' && (args[0] === 'find' || args[0] === 'findAll')) {
      const pattern = textOf(args[2][0])
      const error = pattern === undefined ? undefined : goRegExpError(pattern)
      if (error !== undefined) return error
    }
    const text = op === 'call' && args[1].length === 1 ? textOf(args[1][0]) : undefined
    if (op === 'call' && text !== undefined && conversions[args[0]]?.test(text) === false)
      return `type conversion error from 'string' to '${args[0]}'`
  }
  return undefined
}

/** The strings that each conversion function accepts. */
const conversions: Readonly<Record<string, RegExp>> = {
  int: /^[+-]?\d+$/,
  uint: /^\d+$/,
  double: /^[+-]?(?:(?:\d[\d_]*\.?\d*|\.\d+)(?:[eE][+-]?\d+)?|inf|infinity|nan)$/i,
  bool: /^(?:1|t|true|TRUE|True|0|f|false|FALSE|False)$/,
}

function textOf(node: ASTNode | undefined): string | undefined {
  return node?.op === 'value' && typeof node.args === 'string' ? node.args : undefined
}

/** Checks the type of a map index, because the evaluator accepts any type. */
export function wrongKey(node: ASTNode): readonly Mistake[] {
  if (node.op !== '[]') return []
  const [map, key] = node.args.map(typeOf)
  const wanted = /^map\((\w+), /.exec(map ?? '')?.[1]
  if (wanted === undefined || key === undefined || isSame(wanted, key) || wanted === 'dyn' || key === 'dyn') return []
  const message = `found no matching overload for '_[_]' applied to '(${map}, ${key})'`
  return [{ message, offset: placeOf(node) }]
}

function wrongConstants(node: ASTNode): readonly Mistake[] {
  if (node.op === 'call') {
    const [name, [only, ...others]] = node.args
    return others.length === 0 ? wrongConstant(name, only, constants[name]) : []
  }
  if (node.op !== 'rcall') return []
  const [name, receiver, values] = node.args
  if (name === 'format') return formatMistake(node, receiver, values[0])
  return name === 'matches' ? wrongConstant(name, values[0], isExpression) : []
}

/** Only the argument list of `format` may mix types. */
function mixedAggregates(node: ASTNode): readonly Mistake[] {
  if (node.op === 'rcall' && node.args[0] === 'format') return mixedAggregates(node.args[1])
  return [...mixedIn(node), ...childrenOf(node.args).flatMap(mixedAggregates)]
}

function mixedIn({ op, args }: ASTNode): readonly Mistake[] {
  // For a list, only the first mismatch is reported.
  if (op === 'list') return mixedTypes(args).slice(0, 1)
  return op === 'map' ? [...mixedTypes(args.map(([key]) => key)), ...mixedTypes(args.map(([, value]) => value))] : []
}

const isExpression = (text: string) => goRegExpError(text) === undefined

/** Validators for the constant argument of these functions. */
const constants: Readonly<Record<string, (text: string) => boolean>> = {
  duration: (text) => /^[+-]?(?:0|(?:(?:\d+\.?\d*|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+)$/.test(text),
  timestamp: (text) =>
    /^\d{4}-\d\d-\d\d[Tt]\d\d:\d\d:\d\d(?:\.\d+)?(?:[Zz]|[+-]\d\d:\d\d)$/.test(text) && !Number.isNaN(Date.parse(text)),
}

function wrongConstant(
  name: string,
  node: ASTNode | undefined,
  isRight: ((text: string) => boolean) | undefined,
): readonly Mistake[] {
  const text = textOf(node)
  // `duration` accepts a computed integer, but not an integer literal.
  const isNumber = name === 'duration' && node?.op === 'value' && typeof node.args === 'bigint'
  if (isRight === undefined || node === undefined || !(isNumber || (text !== undefined && !isRight(text)))) return []
  return [{ message: `invalid ${name} argument`, offset: node.start }]
}

/** Every element must have the type of the first. */
function mixedTypes([first, ...others]: readonly ASTNode[]): readonly Mistake[] {
  if (first === undefined) return []
  const wanted = typeOf(first)
  return others.flatMap((node) => {
    const type = typeOf(node)
    return isSame(wanted, type)
      ? []
      : [{ message: `expected type '${wanted}' but found '${type}'`, offset: placeOf(node) }]
  })
}

/** An empty list or map matches any element type. */
function isSame(wanted: string, type: string): boolean {
  return wanted === type || [wanted, type].some((one) => /\b[A-Z]\b/.test(one))
}

// Parses the syntax that cel-go supports and cel-js does not: optional entries (`[?x]`, `{?k: x}`), and `has()` after an index or
// a call.
import {
  type ASTNode,
  TypeError as CelTypeError,
  type Environment,
  Optional,
  type ParseResult,
} from '@marcbachmann/cel-js'
import type { Checkable, Checker, Context, Evaluator, Type } from './macro.ts'
import { nodesIn } from './syntax-tree.ts'

/** The undeclared metadata that the evaluator stores on a node. */
type WithMeta = {
  readonly meta: {
    evaluate: (evaluator: Evaluator, node: { readonly args: unknown }, context: Context) => unknown
    readonly macro: {
      macroHasProps: readonly ASTNode[]
      typeCheck: (checker: Checker, macro: unknown, context: Context) => Type
    }
  }
}

/** Throws as `environment.parse` does. */
export function parseExpression(environment: Environment, expression: string): ParseResult {
  const marks = optionalMarks(expression)
  // Replace each marker with a space, so that error offsets stay correct.
  const program = environment.parse(expression.replaceAll('?', (mark, at: number) => (marks.has(at) ? ' ' : mark)))
  for (const node of nodesIn(program.ast)) {
    if (node.op === 'call' && node.args[0] === 'has' && node.args[1].length === 1) widenHas(node, node.args[1][0])
    if (node.op === 'list')
      takeOptionals(
        node,
        node.args.map((item) => [item]),
        marks,
      )
    if (node.op === 'map') takeOptionals(node, node.args, marks)
  }
  // A marker that precedes no entry is a syntax error, which the parser reports.
  return marks.size === 0 ? program : environment.parse(expression)
}

/** Matches comments, raw strings, other strings, words and punctuation. */
const tokens = /\/\/[^\n]*|b?r("""|'''|"|').*?(?:\1|$)|("""|'''|"|')(?:\\.?|[^\\])*?(?:\2|$)|\w+|\S/gis

/** The offsets of each `?` that starts an optional entry. The one in `list[?0]` does not. */
function optionalMarks(expression: string): Set<number> {
  const marks = new Set<number>()
  let [before, last] = ['', '']
  for (const { 0: token, index } of expression.matchAll(tokens)) {
    if (token.startsWith('//')) continue
    const beginsList = last === '[' && (before === 'in' || !/[\w)\]}'"]$/.test(before))
    if (token === '?' && (beginsList || last === ',' || last === '{')) marks.add(index)
    before = last
    last = token
  }
  return marks
}

/** Each entry is a value, or a key and a value. Their markers are removed from `marks`. */
function takeOptionals(node: ASTNode, entries: readonly (readonly ASTNode[])[], marks: Set<number>): void {
  const optionals = new Set<ASTNode>()
  let at = node.start
  for (const [first = node, value = first] of entries) {
    for (; at < first.start; at++) if (marks.delete(at)) optionals.add(value)
    at = value.end
  }
  if (optionals.size === 0) return
  for (const value of optionals) checkAsItsValue(value)
  const { meta } = node as unknown as WithMeta
  const { evaluate } = meta
  meta.evaluate = (evaluator, _, context) => {
    const valuesOf = (part: ASTNode): unknown[] => {
      const value = evaluator.run(part, context)
      if (!optionals.has(part) || !(value instanceof Optional)) return [value]
      return value.hasValue() ? [value.value()] : []
    }
    const values = entries.map((entry) => entry.flatMap(valuesOf))
    if (node.op === 'list') return values.flat()
    return evaluate({ run: (value) => value }, { args: values.filter((pair) => pair.length === 2) }, context)
  }
}

function checkAsItsValue(node: ASTNode): void {
  const checkable = node as unknown as Checkable
  const check = checkable.check.bind(node)
  checkable.check = (checker, self, context) => {
    const type = check(checker, self, context)
    if (type.kind === 'optional') return type.valueType
    if (type.kind === 'dyn') return type
    throw new CelTypeError({ message: `expected type 'optional<${type.name}>' but found '${type.name}'`, node })
  }
}

/** Extends the evaluator's `has()`, which accepts only a path that starts at a variable, to start at any value. */
function widenHas(call: ASTNode, field: ASTNode | undefined): void {
  if (field?.op !== '.') return
  const fields: ASTNode[] = []
  let root: ASTNode = field
  for (; root.op === '.' || root.op === '.?'; root = root.args[0]) fields.push(root)
  if (root.op === 'id' || root.op === '[?]') return
  const { macro } = (call as unknown as WithMeta).meta
  macro.macroHasProps = [...fields, root]
  macro.typeCheck = (checker, _, context) => {
    checker.check(root, context)
    return checker.getType('bool')
  }
}

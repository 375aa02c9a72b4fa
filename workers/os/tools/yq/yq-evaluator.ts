// Evaluates yq expressions. Each takes a list of matches and gives another, and assignments change documents in place.

import { isMap, isScalar, isSeq, type Node, Scalar } from 'yaml'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import type { Context } from '../context.ts'
import { ToolError } from '../tool-error.ts'
import { functions } from './yq-functions.ts'
import { assign, child, children, descendants, type Match } from './yq-match.ts'
import {
  copyOf,
  isNull,
  isNumber,
  isTruthy,
  mapping,
  plain,
  sequence,
  stringNode,
  tagOf,
  textOf,
  toYaml,
  valuesOf,
} from './yq-nodes.ts'
import { matchesGlob, operate } from './yq-operators.ts'
import type { Expression } from './yq-parser.ts'

type Variables = ReadonlyMap<string, Match[]>
type Binary = Extract<Expression, { type: 'binary' }>

const maxSteps = 2_000_000
const scalarStyles: ReadonlyMap<string, Scalar.Type> = new Map([
  ['double', Scalar.QUOTE_DOUBLE],
  ['single', Scalar.QUOTE_SINGLE],
  ['literal', Scalar.BLOCK_LITERAL],
  ['folded', Scalar.BLOCK_FOLDED],
])

export class Evaluator {
  readonly #io: Context
  /** With eval-all, `[.]` and operators such as `*` see all documents at once. */
  readonly #roots: ReadonlySet<Match>
  #steps = 0

  constructor(io: Context, roots: readonly Match[]) {
    this.#io = io
    this.#roots = new Set(roots)
  }

  run(expression: Expression, input: readonly Match[], variables: Variables = new Map()): Match[] {
    if (expression.type === 'binary' && expression.operator === '|')
      return this.run(expression.right, this.run(expression.left, input, variables), variables)
    if (expression.type === 'binary' && expression.operator === ',')
      return [...this.run(expression.left, input, variables), ...this.run(expression.right, input, variables)]
    if (expression.type === 'call' && /^split_?doc$/i.test(expression.name))
      return input.map((match, documentIndex) => ({ ...match, origin: { ...match.origin, documentIndex } }))
    const isCollective =
      expression.type === 'list' ||
      expression.type === 'reduce' ||
      expression.type === 'bind' ||
      (expression.type === 'binary' && /^[*+]/.test(expression.operator) && !expression.operator.includes('='))
    const groups =
      isCollective && input.every((match) => this.#roots.has(match)) ? [input] : input.map((match) => [match])
    return groups.flatMap((group) => {
      const [first] = group
      const results = first ? this.#evaluate(expression, first, group, variables) : []
      this.#steps += 1 + results.length
      if (this.#steps > maxSteps) throw new ToolError(`the expression exceeds the limit of ${maxSteps} steps`)
      return results
    })
  }

  #evaluate(expression: Expression, match: Match, group: readonly Match[], variables: Variables): Match[] {
    const run = (inner: Expression, on = group): Match[] => this.run(inner, on, variables)
    const made = (node: Node): Match => ({ node, origin: match.origin })
    switch (expression.type) {
      case 'self':
        return [match]
      case 'recurse':
        return descendants(match)
      case 'literal':
        return [made(plain(expression.text))]
      case 'string': {
        const show = ({ node }: Match): string => (isScalar(node) ? textOf(node) : toYaml(node).trimEnd())
        return [
          made(
            stringNode(
              expression.parts
                .map((part) => (typeof part === 'string' ? part : run(part).slice(0, 1).map(show).join('')))
                .join(''),
            ),
          ),
        ]
      }
      case 'variable':
        return variables.get(expression.name) ?? []
      case 'index': {
        const keys = expression.key && run(expression.key)
        return run(expression.of).flatMap((of) => (keys ? keys.flatMap(({ node }) => lookUp(of, node)) : children(of)))
      }
      case 'slice': {
        const [from, to] = [expression.from, expression.to].map((bound) => bound && Number(textOf(run(bound)[0]?.node)))
        return run(expression.of).map(({ node }) =>
          made(isScalar(node) ? stringNode(textOf(node).slice(from, to)) : sequence(valuesOf(node).slice(from, to))),
        )
      }
      case 'list':
        return [made(sequence((expression.body ? run(expression.body) : []).map(({ node }) => copyOf(node))))]
      case 'map': {
        let variants: (readonly [string, Node])[][] = [[]]
        for (const [key, value] of expression.entries) {
          const pairs = run(key).flatMap((name) => run(value).map(({ node }) => [textOf(name.node), node] as const))
          if (variants.length * pairs.length > maxSteps) throw new ToolError('memory exhausted')
          variants = variants.flatMap((entries) => pairs.map((pair) => [...entries, pair]))
        }
        return variants.map((entries) => made(copyOf(mapping(entries))))
      }
      case 'bind':
        return run(expression.source).flatMap((value) =>
          this.run(
            expression.body,
            group,
            new Map(variables).set(expression.name, [{ ...value, node: copyOf(value.node) }]),
          ),
        )
      case 'reduce':
        return run(expression.source).reduce(
          (state, value) => this.run(expression.step, state, new Map(variables).set(expression.name, [value])),
          run(expression.start, [match]),
        )
      case 'call': {
        const { name, args } = expression
        const found = functions.get(name)
        if (!found) throw new ToolError(notSupported(`'${name}' is not an operator, or`))
        if (found.needsArgument && args.length === 0) throw new ToolError(`'${name}' expects an argument`)
        const arg = (index: number, on = match): Match[] => (args[index] ? run(args[index], [on]) : [])
        const result = found.run({ io: this.#io, match, node: match.node, options: args.flatMap(bareWords), arg })
        return Array.isArray(result) ? result : [made(result)]
      }
      case 'binary':
        return this.#binary(expression, match, run)
    }
  }

  #binary(
    { operator, left, right }: Binary,
    match: Match,
    run: (inner: Expression, on?: readonly Match[]) => Match[],
  ): Match[] {
    const targets = run(left)
    if (operator === '//') {
      const found = targets.filter(({ node }) => isTruthy(node))
      return found.length > 0 ? found : run(right)
    }
    const [, attribute, symbol] = /^([a-z_]{3,})?([|+*-]?)=(?!=)/.exec(operator) ?? []
    if (symbol === undefined) {
      const orNull = (matches: Match[]): Match[] =>
        matches.length > 0 ? matches : [{ node: plain('null'), origin: match.origin }]
      const isComparison = /^[=!ao]/.test(operator)
      return (isComparison ? orNull(targets) : targets).flatMap((a) => {
        if (operator === (isTruthy(a.node) ? 'or' : 'and'))
          return [{ node: plain(`${operator === 'or'}`), origin: a.origin }]
        return orNull(run(right)).map(({ node }) => ({ node: operate(operator, a, node), origin: a.origin }))
      })
    }
    const shared = symbol === '|' ? undefined : run(right).at(-1)?.node
    const value = shared && copyOf(shared)
    // Children first, so that replacing a parent does not lose their changes.
    for (const target of symbol === '|' ? targets.toReversed() : targets) {
      const node = symbol === '|' ? run(right, [target])[0]?.node : value
      if (!node) continue
      if (attribute) setAttribute(target, attribute, textOf(node))
      else if (node !== target.node)
        assign(target, /[+*-]/.test(symbol) ? operate(operator.replace('=', ''), target, node) : copyOf(node))
    }
    return [match]
  }
}

function lookUp(of: Match, key: Node): Match[] {
  const text = textOf(key)
  if (isScalar(of.node) && !isNull(of.node)) return []
  if (isMap(of.node) && text.includes('*')) return children(of).filter((one) => matchesGlob(text, `${one.key}`))
  return [child(of, isNumber(key) ? Number(text) : text)]
}

function setAttribute({ node, origin, parent }: Match, attribute: string, text: string): void {
  if (attribute === 'style') {
    if (isMap(node) || isSeq(node)) node.flow = text === 'flow'
    else if (isScalar(node))
      node.type =
        scalarStyles.get(text) ?? (tagOf(node) === '!!str' ? stringNode(textOf(node)).type : undefined) ?? Scalar.PLAIN
  } else if (attribute === 'tag') {
    if (isScalar(node)) node.type = text === '!!str' ? (stringNode(textOf(node)).type ?? Scalar.PLAIN) : Scalar.PLAIN
  } else {
    node.comment = text === '' ? null : ` ${text}`
    if (attribute !== 'comments') return
    node.commentBefore = null
    if (!parent && origin.document) Object.assign(origin.document, { comment: null, commentBefore: null })
  }
}

function bareWords(expression: Expression): string[] {
  if (expression.type === 'call') return [expression.name]
  const isList = expression.type === 'binary' && expression.operator === ','
  return isList ? [expression.left, expression.right].flatMap(bareWords) : []
}

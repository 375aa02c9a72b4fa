// The binary operators of yq, on nodes.
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { compareText } from '../format/compare.ts'
import { fnmatch } from '../format/fnmatch.ts'
import { ToolError } from '../tool-error.ts'
import { assign, child, type Match } from './yq-match.ts'
import {
  childrenOf,
  copyOf,
  isNull,
  isNumber,
  isTruthy,
  plain,
  sequence,
  stringNode,
  tagOf,
  textOf,
  toJson,
  valuesOf,
} from './yq-nodes.ts'

const maxLength = 32 * 1024 ** 2

export function matchesGlob(pattern: string, text: string): boolean {
  return /[*?]/.test(pattern) ? fnmatch(pattern.replace(/[[\\]/g, '\\$&'), text) : pattern === text
}

export function compareNodes(a: Node, b: Node): number {
  if (isNull(a) || isNull(b)) return Number(isNull(b)) - Number(isNull(a))
  return isNumber(a) && isNumber(b) ? Number(textOf(a)) - Number(textOf(b)) : compareText(textOf(a), textOf(b))
}

/** `flags`: `+` appends arrays, `?` changes only existing keys, and `n` adds only new ones. */
function merge(target: Match, source: Node, flags: string): void {
  for (const [key, value] of childrenOf(source)) {
    const place = child(target, key)
    const exists = childrenOf(target.node).some(([name]) => name === key)
    if (flags.includes('?') && !exists) continue
    if (isMap(place.node) && isMap(value)) merge(place, value, flags)
    else if (flags.includes('+') && isSeq(place.node) && isSeq(value)) place.node.items.push(...valuesOf(copyOf(value)))
    else if (!flags.includes('n') || !exists) assign(place, copyOf(value))
  }
}

function add(left: Match, b: Node): Node {
  const a = left.node
  if (isNull(a) || isNull(b)) return copyOf(isNull(a) ? b : a)
  if (isScalar(a) && isScalar(b)) {
    if (textOf(a).length + textOf(b).length > maxLength) throw new ToolError('memory exhausted')
    return stringNode(textOf(a) + textOf(b))
  }
  const sum: Match = { node: copyOf(a), origin: left.origin }
  if (isSeq(sum.node)) {
    if (sum.node.items.length === 0) sum.node.flow = false
    sum.node.items = [...sum.node.items, ...(isSeq(b) ? valuesOf(copyOf(b)) : [copyOf(b)])]
  } else if (isMap(a) && isMap(b)) for (const [key, value] of childrenOf(b)) assign(child(sum, key), copyOf(value))
  else throw new ToolError(`${tagOf(b)} cannot be added to a ${tagOf(a)}`)
  return sum.node
}

export function operate(operator: string, left: Match, b: Node): Node {
  const a = left.node
  const symbol = operator.charAt(0)
  if (operator === 'and' || operator === 'or')
    return plain(`${operator === 'and' ? isTruthy(a) && isTruthy(b) : isTruthy(a) || isTruthy(b)}`)
  if (operator === '==' || operator === '!=') {
    const isEqual =
      isNull(a) || isNull(b) ? isNull(a) === isNull(b) : isScalar(a) && isScalar(b) && matchesGlob(textOf(b), textOf(a))
    return plain(`${isEqual === (operator === '==')}`)
  }
  if (symbol === '<' || symbol === '>') {
    const order = compareNodes(a, b)
    return plain(`${isNull(a) === isNull(b) && operator.includes(order < 0 ? '<' : order > 0 ? '>' : '=')}`)
  }
  if (isNumber(a) && isNumber(b)) {
    const [x, y] = [Number(textOf(a)), Number(textOf(b))]
    return plain(`${{ '+': x + y, '-': x - y, '*': x * y, '/': x / y }[symbol] ?? x % y}`)
  }
  if (symbol === '+') return add(left, b)
  if (symbol === '*' && (isNull(a) || isNull(b))) return copyOf(isNull(b) ? a : b)
  if (symbol === '*' && isSeq(a) && isSeq(b)) return operator.includes('+') ? add(left, b) : copyOf(b)
  if (symbol === '*' && isMap(a) && isMap(b)) {
    const result: Match = { node: copyOf(a), origin: left.origin }
    merge(result, b, operator)
    return result.node
  }
  if (symbol === '-' && isSeq(a) && isSeq(b)) {
    const removed = new Set(valuesOf(b).map((item) => toJson(item, 0)))
    return Object.assign(sequence(valuesOf(a).filter((item) => !removed.has(toJson(item, 0)))), { flow: a.flow })
  }
  if (symbol === '/' && tagOf(a) === '!!str' && tagOf(b) === '!!str')
    return sequence(textOf(a).split(textOf(b)).map(stringNode))
  throw new ToolError(`cannot apply '${operator}' to ${tagOf(a)} and ${tagOf(b)}`)
}

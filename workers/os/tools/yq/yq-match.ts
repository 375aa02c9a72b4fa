// A node together with its place in a document, through which it can be changed.
import { type Document, isMap, isScalar, isSeq, type Node, Pair, Scalar } from 'yaml'
import { ToolError } from '../tool-error.ts'
import { childrenOf, isNull, mapping, plain, sequence, stringNode, tagOf, textOf } from './yq-nodes.ts'

export type Origin = {
  readonly file: string
  readonly fileIndex: number
  readonly documentIndex: number
  readonly document?: Document
}

/** A match for a key that does not exist holds null; assigning to it creates the key and its parents. */
export type Match = { node: Node; readonly origin: Origin; readonly parent?: Match; readonly key?: string | number }

const maxIndex = 100_000

export function children(match: Match): Match[] {
  return childrenOf(match.node).map(([key, node]) => ({ node, key, parent: match, origin: match.origin }))
}

export function descendants(match: Match): Match[] {
  return [match, ...children(match).flatMap(descendants)]
}

export function child(parent: Match, given: string | number): Match {
  const { node, origin } = parent
  let key = isMap(node) ? `${given}` : given
  if (isSeq(node)) {
    if (!/^-?\d+$/.test(`${given}`))
      throw new ToolError(`cannot index array with '${given}' (strconv.ParseInt: parsing "${given}": invalid syntax)`)
    key = Number(given) + (Number(given) < 0 ? node.items.length : 0)
  }
  if (typeof key === 'number' && !(key >= 0 && key <= maxIndex)) throw new ToolError(`index [${given}] out of range`)
  return { node: childrenOf(node).find(([name]) => name === key)?.[1] ?? plain('null'), origin, parent, key }
}

/** Keeps the old node's comments and anchor, and the quotes of a string. */
export function assign(match: Match, node: Node): void {
  const { parent, key = '', node: old } = match
  if (old.comment) node.comment ??= old.comment
  if (old.commentBefore) node.commentBefore ??= old.commentBefore
  if ('anchor' in old && old.anchor) Object.assign(node, { anchor: old.anchor })
  if (
    isScalar(old) &&
    isScalar(node) &&
    old.type?.startsWith('QUOTE') &&
    tagOf(node) === '!!str' &&
    node.type === Scalar.PLAIN
  )
    node.type = old.type
  match.node = node
  if (!parent) return
  // Another match may have created the parent since this one was made.
  if (isNull(parent.node) && parent.parent) parent.node = child(parent.parent, parent.key ?? '').node
  if (isNull(parent.node)) assign(parent, typeof key === 'number' ? sequence([]) : mapping([]))
  const container = parent.node
  if (isScalar(container)) return
  if ((isMap(container) || isSeq(container)) && container.items.length === 0) container.flow = false
  if (isSeq(container)) {
    while (container.items.length < Number(key)) container.items.push(plain('null'))
    container.items[Number(key)] = node
  } else if (isMap(container)) {
    const pair = container.items.find((item) => textOf(item.key) === `${key}`)
    if (pair) pair.value = node
    else container.items.push(new Pair(stringNode(`${key}`), node))
  }
}

export function remove(matches: readonly Match[]): void {
  // From the last index, so that the others stay valid.
  for (const { parent, key } of matches.toSorted((a, b) => (Number(b.key) || 0) - (Number(a.key) || 0))) {
    const container = parent?.node
    if (isSeq(container)) container.items.splice(Number(key), 1)
    else if (isMap(container)) container.items = container.items.filter((pair) => textOf(pair.key) !== key)
  }
}

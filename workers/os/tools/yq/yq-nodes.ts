// YAML nodes as yq sees them. Documents are read with the failsafe schema, so every scalar keeps its text (`0644`, `1.10`)
// and its type is worked out here.
import {
  Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  Pair,
  parseAllDocuments,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml'
import { ToolError } from '../tool-error.ts'

const maxNodes = 2_000_000
const aliasTargets = new WeakMap<Node, Node>()

export function parseDocuments(text: string, name: string): Document[] {
  return parseAllDocuments(text, { schema: 'failsafe', uniqueKeys: false }).map((document) => {
    const [error] = document.errors
    if (error)
      throw new ToolError(
        `bad file '${name}': yaml: line ${error.linePos?.[0].line}: ${error.message.replace(/ at line \d.*/s, '')}`,
      )
    const anchors = new Map<string, Node>()
    visit(document, {
      // `? key` and `{key}` have no value node, which the failsafe schema cannot write.
      Pair: (_, pair) => void (pair.value ??= plain('')),
      Node(_, node, ancestors) {
        if (!isAlias(node)) return void (node.anchor && anchors.set(node.anchor, node))
        const target = anchors.get(node.source)
        if (!target || ancestors.includes(target))
          throw new ToolError(`bad file '${name}': yaml: unknown anchor '${node.source}' referenced`)
        aliasTargets.set(node, target)
      },
    })
    return document
  })
}

/** Follows an alias, and makes a node of a missing value. */
export function resolve(node: unknown): Node {
  return isAlias(node) ? (aliasTargets.get(node) ?? plain('null')) : isNode(node) ? node : plain('null')
}

export function plain(text: string): Scalar<string> {
  return Object.assign(new Scalar(text), { type: Scalar.PLAIN })
}

function plainTag(text: string): string {
  if (/^(|~|null|Null|NULL)$/.test(text)) return '!!null'
  if (/^(true|false|True|False|TRUE|FALSE)$/.test(text)) return '!!bool'
  if (/^[-+]?(\d+|0x[\da-fA-F]+|0o[0-7]+)$/.test(text)) return '!!int'
  return /^[-+]?(\d+\.\d*|\.\d+|\d+(?=e))(e[-+]?\d+)?$/i.test(text) ? '!!float' : '!!str'
}

/** Quoted only if it would otherwise be read as another type. */
export function stringNode(text: string): Scalar<string> {
  const type = text.includes('\n')
    ? Scalar.BLOCK_LITERAL
    : plainTag(text) === '!!str'
      ? Scalar.PLAIN
      : Scalar.QUOTE_DOUBLE
  return Object.assign(new Scalar(text), { type })
}

export function sequence(items: readonly Node[]): YAMLSeq {
  return Object.assign(new YAMLSeq(), { items: [...items] })
}

export function mapping(entries: Iterable<readonly [string, Node]>): YAMLMap {
  return Object.assign(new YAMLMap(), {
    items: [...new Map(entries)].map(([key, value]) => new Pair(stringNode(key), value)),
  })
}

export function tagOf(node: Node): string {
  if (node.tag) return node.tag.replace('tag:yaml.org,2002:', '!!')
  if (isScalar(node)) return node.type === Scalar.PLAIN ? plainTag(textOf(node)) : '!!str'
  return isMap(node) ? '!!map' : '!!seq'
}

/** Empty for a collection. */
export function textOf(node: unknown): string {
  return isScalar(node) && typeof node.value === 'string' ? node.value : ''
}

export const isNull = (node: Node): boolean => tagOf(node) === '!!null'
export const isNumber = (node: Node): boolean => /^!!(int|float)$/.test(tagOf(node))
export const isTruthy = (node: Node): boolean =>
  !isNull(node) && !(tagOf(node) === '!!bool' && /^f/i.test(textOf(node)))

/** The keys or indexes with their values, including those that `<<` merges in. */
export function childrenOf(node: Node): (readonly [key: string | number, value: Node])[] {
  if (isSeq(node)) return node.items.map((item, index) => [index, resolve(item)])
  if (!isMap(node)) return []
  const entries = node.items.flatMap(({ key, value }) => {
    const own = resolve(value)
    if (textOf(key) !== '<<') return [[textOf(key), own] as const]
    return (isSeq(own) ? own.items.map(resolve) : [own])
      .flatMap(childrenOf)
      .filter(([name]) => !node.items.some((pair) => textOf(pair.key) === name))
  })
  return [...new Map(entries)]
}

export const valuesOf = (node: Node): Node[] => childrenOf(node).map(([, value]) => value)

/** A deep copy with aliases expanded. */
export function copyOf(node: Node, budget = { nodes: maxNodes }): Node {
  if (--budget.nodes < 0) throw new ToolError(`a value exceeds the limit of ${maxNodes} nodes`)
  const { comment, commentBefore, tag } = node
  const inner = (item: unknown): Node => copyOf(resolve(item), budget)
  if (isScalar(node)) return Object.assign(new Scalar(node.value), { type: node.type, comment, commentBefore, tag })
  const attributes = { comment, commentBefore, tag, flow: !isAlias(node) && node.flow }
  if (!isMap(node)) return Object.assign(sequence(valuesOf(node).map(inner)), attributes)
  if (node.items.some(({ key }) => textOf(key) === '<<'))
    return mapping(childrenOf(node).map(([key, value]) => [`${key}`, inner(value)]))
  return Object.assign(new YAMLMap(), attributes, {
    items: node.items.map(({ key, value }) => new Pair(inner(key), inner(value))),
  })
}

/** Removes flow style and unneeded quotes, like `yq -P`. */
export function prettify(node: Node): Node {
  visit(node, {
    Collection: (_, collection) => void (collection.flow = false),
    Scalar: (_, scalar) => {
      // YAML 1.1 would read these as booleans.
      if (scalar.type !== Scalar.PLAIN && !/^(y|n|yes|no|on|off)$/i.test(textOf(scalar)))
        scalar.type = stringNode(textOf(scalar)).type ?? Scalar.PLAIN
    },
  })
  return node
}

/** `document` supplies the comments around the node. */
export function toYaml(node: Node, indent = 2, document?: Document): string {
  const output = new Document(undefined, { schema: 'failsafe' })
  Object.assign(output, {
    contents: node,
    commentBefore: document?.commentBefore ?? null,
    comment: document?.comment ?? null,
  })
  return output.toString({
    indent,
    lineWidth: 0,
    singleQuote: true,
    flowCollectionPadding: false,
    verifyAliasOrder: false,
    doubleQuotedMinMultiLineLength: Infinity,
  })
}

export function toJson(node: Node, indent: number): string {
  const format = (value: Node, level: number): string => {
    if (isScalar(value)) {
      const text = textOf(value)
      if (isNumber(value)) return /^-?(0|[1-9]\d*)$/.test(text) ? text : JSON.stringify(Number(text))
      return isNull(value) ? 'null' : tagOf(value) === '!!bool' ? text.toLowerCase() : JSON.stringify(text)
    }
    const line = (depth: number): string => (indent > 0 ? `\n${' '.repeat(indent * depth)}` : '')
    const items = childrenOf(value).map(
      ([key, child]) =>
        line(level + 1) +
        (isMap(value) ? `${JSON.stringify(key)}:${indent > 0 ? ' ' : ''}` : '') +
        format(child, level + 1),
    )
    const body = items.length > 0 ? items.join(',') + line(level) : ''
    return isMap(value) ? `{${body}}` : `[${body}]`
  }
  return format(copyOf(node), 0)
}

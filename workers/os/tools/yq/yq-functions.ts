// The named operators of yq.
import { isMap, isScalar, isSeq, type Node, Scalar } from 'yaml'
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import type { Context } from '../context.ts'
import { compareText } from '../format/compare.ts'
import { Regex } from '../regex/regex.ts'
import { ToolError } from '../tool-error.ts'
import { toCsv } from './yq-csv.ts'
import { assign, child, children, descendants, type Match, remove } from './yq-match.ts'
import {
  childrenOf,
  copyOf,
  isNull,
  isTruthy,
  mapping,
  parseDocuments,
  plain,
  resolve,
  sequence,
  stringNode,
  tagOf,
  textOf,
  toJson,
  toYaml,
  valuesOf,
} from './yq-nodes.ts'
import { compareNodes } from './yq-operators.ts'

export type Call = {
  readonly io: Context
  readonly match: Match
  readonly node: Node
  /** The arguments that are bare words, as in `envsubst(nu)`. */
  readonly options: readonly string[]
  /** Evaluates an argument, by default on the current match. `a, b` counts as one argument with two results. */
  arg(index: number, on?: Match): Match[]
}

/** A node is a new value; matches keep their place in the document. */
type YqFunction = (call: Call) => Node | Match[]

const scalar = (value: number | boolean): Node => plain(`${value}`)
const keyNode = (key: string | number | undefined): Node =>
  typeof key === 'string' ? stringNode(key) : plain(`${key ?? null}`)
const texts = (call: Call): string[] => [...call.arg(0), ...call.arg(1)].map(({ node }) => textOf(node))
const holds = (call: Call, on: Match): boolean => call.arg(0, on).some(({ node }) => isTruthy(node))
const nodesOf = (matches: readonly Match[]): Node[] => matches.map(({ node }) => node)

function stringOf({ node }: Call): string {
  if (tagOf(node) !== '!!str') throw new ToolError(`this operator needs a string, not ${tagOf(node)}`)
  return textOf(node)
}

function itemsOf({ match, node }: Call): Match[] {
  if (!isSeq(node)) throw new ToolError(`this operator needs an array, not ${tagOf(node)}`)
  return children(match)
}

/** A sequence in the style of the current one. */
function similar({ node }: Call, items: readonly Node[]): Node {
  return Object.assign(sequence(items), { flow: isSeq(node) && node.flow })
}

function parseValue(text: string, name: string): Node {
  return resolve(parseDocuments(text, name)[0]?.contents)
}

function sortBy(call: Call, keyOf: (item: Match) => Node[]): Node[] {
  if (isMap(call.node)) throw new ToolError(notSupported('sorting a map by its values'))
  const keyed = itemsOf(call).map((item) => ({ node: item.node, keys: keyOf(item) }))
  keyed.sort((a, b) => a.keys.reduce((order, key, at) => order || compareNodes(key, resolve(b.keys[at])), 0))
  return keyed.map(({ node }) => node)
}

/** The smallest value for a `sign` of 1, the largest for -1. */
function extreme({ node }: Call, sign: number): Node | Match[] {
  return valuesOf(node).toSorted((a, b) => sign * compareNodes(a, b))[0] ?? []
}

function groupBy(call: Call, keyOf: (item: Match) => Node | undefined): Node[][] {
  const groups = new Map<string, Node[]>()
  for (const item of itemsOf(call)) {
    const node = resolve(keyOf(item))
    // yq compares scalars by their text, so 1 and "1" are the same key.
    const key = isScalar(node) ? textOf(node) : toJson(node, 0)
    groups.set(key, [...(groups.get(key) ?? []), item.node])
  }
  return [...groups.values()]
}

const toEntries = (node: Node): Node =>
  sequence(
    childrenOf(node).map(([key, value]) =>
      mapping([
        ['key', keyNode(key)],
        ['value', value],
      ]),
    ),
  )

function fromEntries(entries: readonly Match[]): Node {
  const keys = new Map<string, Node>()
  const result = mapping(
    entries.map((entry, position) => {
      if (!childrenOf(entry.node).some(([name]) => name === 'key'))
        throw new ToolError(`expected to find one 'key' entry but found 0 in position ${position}`)
      const key = child(entry, 'key').node
      keys.set(textOf(key), key)
      return [textOf(key), child(entry, 'value').node]
    }),
  )
  for (const pair of result.items) {
    const key = resolve(keys.get(textOf(pair.key)))
    if (tagOf(key) !== '!!str') pair.key = copyOf(key)
  }
  return result
}

const kindOf = (node: Node): string => (isScalar(node) ? 'scalar' : isSeq(node) ? 'seq' : 'map')

function contains(a: Node, b: Node): boolean {
  if (isScalar(a))
    return tagOf(a) === tagOf(b) && (tagOf(a) === '!!str' ? textOf(a).includes(textOf(b)) : textOf(a) === textOf(b))
  if (isSeq(a) && !isSeq(b)) return valuesOf(a).some((value) => contains(value, b))
  return (
    kindOf(a) === kindOf(b) &&
    childrenOf(b).every(([key, wanted]) =>
      childrenOf(a).some(([name, value]) => (isSeq(a) || name === key) && contains(value, wanted)),
    )
  )
}

/** Like a8m/envsubst. The option `nu` rejects unset variables, `ne` rejects empty ones, and `ff` reports only the first. */
function substituteVariables(call: Call): Node {
  const { env } = call.io.host
  const errors: string[] = []
  const read = (name: string): string => {
    if (env[name] === undefined && call.options.includes('nu')) errors.push(`variable \${${name}} not set`)
    if (env[name] === '' && call.options.includes('ne')) errors.push(`variable \${${name}} set but empty`)
    return env[name] ?? ''
  }
  const replace = (text: string, name = '', operator = '', word = '', bare = name): string => {
    if (text === '$$') return '$'
    if (!operator) return read(bare)
    const other = (): string => (/^\$\w+$/.test(word) ? read(word.slice(1)) : word)
    // Unlike in a shell, `:+` treats an empty variable as set.
    if (operator.endsWith('+')) return env[name] === undefined ? '' : other()
    return env[name] === undefined || (env[name] === '' && operator.startsWith(':')) ? other() : read(name)
  }
  const result = stringOf(call).replace(/\$\$|\$\{(\w+)(?:(:?[-=+])([^}]*))?\}|\$(\w+)/g, replace)
  if (errors.length > 0) throw new ToolError(errors.slice(0, call.options.includes('ff') ? 1 : undefined).join('\n'))
  return stringNode(result)
}

function substitute(call: Call): Node {
  const [text, [pattern = '', replacement = '']] = [stringOf(call), texts(call)]
  let [result, copied] = ['', 0]
  for (const { start, end, groups } of new Regex(pattern, 'perl').all(text)) {
    const parts = [text.slice(start, end), ...groups]
    result +=
      text.slice(copied, start) +
      replacement.replace(/\$\{(\d)\}|\$(\d)/g, (_, braced, bare) => parts[Number(braced ?? bare)] ?? '')
    copied = end
  }
  return stringNode(result + text.slice(copied))
}

function variable(call: Call): string | undefined {
  const [name = ''] = texts(call)
  return Object.hasOwn(call.io.host.env, name) ? call.io.host.env[name] : undefined
}

function flatten(node: Node, depth: number): Node[] {
  return valuesOf(node).flatMap((item) => (isSeq(item) && depth > 0 ? flatten(item, depth - 1) : [item]))
}

const pathOf = ({ parent, key }: Match): Node[] => (parent ? [...pathOf(parent), keyNode(key)] : [])
const joined = (call: Call, separator: string): Node =>
  stringNode(
    itemsOf(call)
      .map(({ node }) => (isNull(node) ? '' : textOf(node)))
      .join(separator),
  )
const readFile = (call: Call): string =>
  call.io.must(`failed to load ${texts(call)[0]}`, () => call.io.fs.readFile(texts(call)[0] ?? ''))
const indentOf = (call: Call, fallback: number): number =>
  Math.min(10, Math.trunc(Number(texts(call)[0] ?? fallback)) || 0)

/** By names, which `|` separates. A name that ends with `(` needs an argument. */
const definitions: Readonly<Record<string, YqFunction>> = {
  '...': ({ match }) =>
    descendants(match).flatMap((one) => [
      one,
      ...(isMap(one.node) ? one.node.items.map(({ key }) => ({ node: resolve(key), origin: one.origin })) : []),
    ]),
  'select(': (call) => (holds(call, call.match) ? [call.match] : []),
  'map(': (call) => similar(call, nodesOf(children(call.match).flatMap((item) => call.arg(0, item)))),
  'filter(': (call) => similar(call, nodesOf(children(call.match).filter((item) => holds(call, item)))),
  'map_values(': (call) => {
    for (const item of children(call.match)) assign(item, copyOf(call.arg(0, item)[0]?.node ?? item.node))
    return [call.match]
  },
  'del(': (call) => {
    const doomed = call.arg(0)
    remove(doomed)
    return doomed.includes(call.match) ? [] : [call.match]
  },
  'with(': (call) => {
    for (const target of call.arg(0)) call.arg(1, target)
    return [call.match]
  },
  'explode(': (call) => {
    for (const target of call.arg(0)) {
      const copy = copyOf(target.node)
      assign(target, copy)
      Object.assign(copy, { anchor: undefined })
    }
    return [call.match]
  },
  'sort_keys(|sortKeys(': (call) => {
    for (const { node } of call.arg(0))
      if (isMap(node)) node.items.sort((a, b) => compareText(textOf(a.key), textOf(b.key)))
    return [call.match]
  },
  length: ({ node }) => scalar(isNull(node) ? 0 : isScalar(node) ? [...textOf(node)].length : childrenOf(node).length),
  keys: ({ node }) => {
    if (isScalar(node)) throw new ToolError(`cannot get keys of ${tagOf(node)}, keys only works for maps and arrays`)
    return sequence(childrenOf(node).map(([key]) => keyNode(key)))
  },
  'has(': (call) => scalar(childrenOf(call.node).some(([key]) => `${key}` === texts(call)[0])),
  'contains(': (call) =>
    scalar(
      call.arg(0).every(({ node }) => {
        if (kindOf(node) !== kindOf(call.node))
          throw new ToolError(`${tagOf(node)} cannot check contained in ${tagOf(call.node)}`)
        return contains(call.node, node)
      }),
    ),
  'pick(': (call) => {
    const own = new Map(childrenOf(call.node).map(([key, value]) => [`${key}`, value]))
    const keys = valuesOf(resolve(call.arg(0)[0]?.node))
      .map(textOf)
      .filter((key) => own.has(key))
    return isSeq(call.node)
      ? sequence(keys.map((key) => resolve(own.get(key))))
      : mapping(keys.map((key) => [key, resolve(own.get(key))]))
  },
  'omit(': (call) => {
    const keys = valuesOf(resolve(call.arg(0)[0]?.node)).map(textOf)
    const copy = { node: copyOf(call.node), origin: call.match.origin }
    remove(children(copy).filter(({ key }) => keys.includes(`${key}`)))
    return copy.node
  },
  'to_entries|toEntries': ({ node }) => (isNull(node) ? [] : toEntries(node)),
  'from_entries|fromEntries': (call) => fromEntries(itemsOf(call)),
  'with_entries(|withEntries(': (call) =>
    fromEntries(
      children({ node: toEntries(call.node), origin: call.match.origin }).flatMap((entry) => call.arg(0, entry)),
    ),
  sort: (call) =>
    similar(
      call,
      sortBy(call, ({ node }) => [node]),
    ),
  'sort_by(': (call) =>
    similar(
      call,
      sortBy(call, (item) => nodesOf(call.arg(0, item))),
    ),
  min: (call) => extreme(call, 1),
  max: (call) => extreme(call, -1),
  reverse: (call) => similar(call, nodesOf(itemsOf(call)).reverse()),
  unique: (call) =>
    similar(
      call,
      groupBy(call, ({ node }) => node).map(([first]) => resolve(first)),
    ),
  'unique_by(': (call) =>
    similar(
      call,
      groupBy(call, (item) => call.arg(0, item)[0]?.node).map(([first]) => resolve(first)),
    ),
  'group_by(': (call) => sequence(groupBy(call, (item) => call.arg(0, item)[0]?.node).map(sequence)),
  flatten: (call) => {
    if (!isSeq(call.node)) throw new ToolError('only arrays are supported for flatten')
    return similar(call, flatten(call.node, Number(texts(call)[0] ?? Infinity)))
  },
  any: (call) => scalar(nodesOf(itemsOf(call)).some(isTruthy)),
  all: (call) => scalar(nodesOf(itemsOf(call)).every(isTruthy)),
  'any_c(': (call) => scalar(itemsOf(call).some((item) => holds(call, item))),
  'all_c(': (call) => scalar(itemsOf(call).every((item) => holds(call, item))),
  not: ({ node }) => scalar(!isTruthy(node)),
  'tag|type': ({ node }) => stringNode(tagOf(node)),
  kind: ({ node }) => stringNode(kindOf(node)),
  key: ({ match }) => (match.key === undefined ? [] : keyNode(match.key)),
  path: ({ match }) => sequence(pathOf(match)),
  parent: (call) => {
    const given = Number(texts(call)[0] ?? 1)
    // A negative level counts from the root, which is -1.
    const levels = given < 0 ? pathOf(call.match).length + 1 + given : given
    let found: Match | undefined = call.match
    for (let level = 0; found && level < levels; level++) found = found.parent
    return found ? [found] : []
  },
  'di|documentIndex|document_index': ({ match }) => scalar(match.origin.documentIndex),
  'fi|fileIndex|file_index': ({ match }) => scalar(match.origin.fileIndex),
  'filename|fileName': ({ match }) => stringNode(match.origin.file),
  'join(': (call) => joined(call, texts(call)[0] ?? ''),
  '@csv|to_csv': ({ node }) => stringNode(toCsv(node, ',')),
  '@tsv|to_tsv': ({ node }) => stringNode(toCsv(node, '\t')),
  'split(': (call) =>
    isNull(call.node)
      ? []
      : sequence(
          stringOf(call)
            .split(texts(call)[0] ?? '')
            .map(stringNode),
        ),
  'sub(': substitute,
  'test(': (call) => scalar(new Regex(texts(call)[0] ?? '', 'perl').test(stringOf(call))),
  'upcase|ascii_upcase': (call) => stringNode(stringOf(call).toUpperCase()),
  'downcase|ascii_downcase': (call) => stringNode(stringOf(call).toLowerCase()),
  trim: (call) => stringNode(stringOf(call).trim()),
  'to_string|tostring': ({ node }) =>
    isScalar(node)
      ? stringNode(textOf(node))
      : Object.assign(stringNode(toYaml(node).trimEnd()), { type: Scalar.QUOTE_DOUBLE }),
  'to_number|tonumber': ({ node }) => {
    if (Number.isNaN(Number(textOf(node) || 'x')))
      throw new ToolError(`cannot convert node value [${textOf(node)}] to number`)
    return plain(textOf(node))
  },
  'to_json|tojson': (call) => stringNode(toJson(call.node, indentOf(call, 2)) + (indentOf(call, 2) > 0 ? '\n' : '')),
  '@json': ({ node }) => stringNode(toJson(node, 0)),
  'to_yaml|@yaml': (call) => stringNode(toYaml(call.node, Math.max(1, indentOf(call, 2)))),
  'from_yaml|from_json|fromjson|@yamld|@jsond': ({ node }) => parseValue(textOf(node), 'input'),
  '@base64': (call) => stringNode(encodeBase64(stringOf(call))),
  '@base64d': ({ node }) => {
    const text = decodeBase64(textOf(node).padEnd(Math.ceil(textOf(node).length / 4) * 4, '='))
    if (text === undefined) throw new ToolError('illegal base64 data')
    return stringNode(text)
  },
  'strenv(': (call) => stringNode(variable(call) ?? ''),
  'env(': (call) => {
    const text = variable(call)
    if (!text) throw new ToolError(`value for env variable '${texts(call)[0]}' not provided in env()`)
    return parseValue(text, 'env')
  },
  envsubst: substituteVariables,
  'load(': (call) => parseValue(readFile(call), texts(call)[0] ?? ''),
  'load_str(': (call) => stringNode(readFile(call)),
}

export const functions: ReadonlyMap<string, { readonly run: YqFunction; readonly needsArgument: boolean }> = new Map(
  Object.entries(definitions).flatMap(([names, run]) =>
    names.split('|').map((name) => [name.replace('(', ''), { run, needsArgument: name.endsWith('(') }] as const),
  ),
)

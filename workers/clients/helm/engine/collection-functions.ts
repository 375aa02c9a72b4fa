// Sprig's functions for defaults, types, lists and dictionaries.
import { byBytes } from '#workers/apimachinery/json-value.ts'
import type { TemplateFunctions } from '#workers/lib/go-template/builtins.ts'
import { goText } from '#workers/lib/go-template/text.ts'
import { goTypeOf, isTrue, kindOf, numberOf, typeName } from '#workers/lib/go-template/values.ts'
import { deepCopy, get, isMap, put, type Values } from '../chart/values.ts'
import { define, problem } from './define.ts'

function reflectKind(value: unknown): string {
  const kind = kindOf(value)
  if (goTypeOf(value)?.isStruct) return 'struct'
  return kind === 'nil' ? 'invalid' : kind === 'int' || kind === 'float' ? typeName(value) : kind
}

function listOf(value: unknown, operation: string): readonly unknown[] {
  if (value === null) problem('runtime error: invalid memory address or nil pointer dereference')
  return Array.isArray(value) ? value : problem(`Cannot ${operation} on type ${reflectKind(value)}`)
}

/** Like reflect.DeepEqual: 1 and 1.0 differ. */
function deepEqual(a: unknown, b: unknown): boolean {
  if (reflectKind(a) !== reflectKind(b)) return false
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((one, index) => deepEqual(one, b[index]))
  if (!isMap(a) || !isMap(b)) return (numberOf(a) ?? a) === (numberOf(b) ?? b)
  const keys = Object.keys(a)
  return (
    keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && deepEqual(a[key], b[key]))
  )
}

const includes = (list: readonly unknown[], item: unknown): boolean => list.some((one) => deepEqual(one, item))

/** Like mergo, for which an empty value, including `false` and 0, counts as not set. */
function merge(target: Values, source: Values, overwrite: boolean): Values {
  for (const [key, value] of Object.entries(source)) {
    const before = get(target, key)
    if (isMap(before) && isMap(value) && (overwrite || isTrue(before))) merge(before, value, overwrite)
    else if (overwrite || (value !== null && !isTrue(before))) put(target, key, value)
  }
  return target
}

function dig(...args: unknown[]): unknown {
  if (args.length < 3) problem('dig needs at least three arguments')
  let here = args.at(-1)
  for (const key of args.slice(0, -2)) {
    if (!isMap(here))
      problem(
        `interface conversion: interface {} is ${here === null ? 'nil' : typeName(here)}, not map[string]interface {}`,
      )
    here = get(here, goText(key))
    if (here === undefined) return args.at(-2)
  }
  return here
}

function dict(...pairs: unknown[]): Values {
  const map: Values = {}
  for (let at = 0; at < pairs.length; at += 2) put(map, goText(pairs[at]), at + 1 < pairs.length ? pairs[at + 1] : '')
  return map
}

function slice(value: unknown, ...ends: unknown[]): unknown[] {
  const list = listOf(value, 'slice')
  const [from = 0, to = list.length] = ends.map(numberOf)
  if (list.length > 0 && (from < 0 || from > to || to > list.length))
    problem('reflect.Value.Slice: slice index out of bounds')
  return list.slice(from, to)
}

function chunk(size: bigint, value: unknown): unknown[][] {
  const [list, width] = [listOf(value, 'chunk'), Number(size)]
  if (width < 1) problem('the chunk size must be positive')
  return Array.from({ length: Math.ceil(list.length / width) }, (_, index) =>
    list.slice(index * width, (index + 1) * width),
  )
}

const filtered = (map: Values, keep: (key: string) => boolean): Values =>
  Object.fromEntries(Object.entries(map).filter(([key]) => keep(key)))
const keysOf = (map: Values): string[] => Object.keys(map).sort(byBytes)
const append = define('aa', (list: unknown, item: unknown) => [...listOf(list, 'push'), item])
const list = define('a*', (...items: unknown[]) => items)
const typeIs = define('sa', (name: string, value: unknown) => typeName(value) === name)

export const collectionFunctions: TemplateFunctions = {
  default: define('aa*', (fallback: unknown, given: unknown) => (isTrue(given) ? given : fallback)),
  empty: define('a', (value: unknown) => !isTrue(value)),
  coalesce: define('a*', (...values: unknown[]) => values.find(isTrue)),
  all: define('a*', (...values: unknown[]) => values.every(isTrue)),
  any: define('a*', (...values: unknown[]) => values.some(isTrue)),
  ternary: define('aab', (yes: unknown, no: unknown, condition: boolean) => (condition ? yes : no)),
  typeOf: define('a', typeName),
  typeIs,
  typeIsLike: typeIs,
  kindOf: define('a', reflectKind),
  kindIs: define('sa', (name: string, value: unknown) => reflectKind(value) === name),
  deepEqual: define('aa', deepEqual),
  deepCopy: define('a', deepCopy),
  list,
  tuple: list,
  append,
  push: append,
  prepend: define('aa', (items: unknown, item: unknown) => [item, ...listOf(items, 'prepend')]),
  first: define('a', (items: unknown) => listOf(items, 'find first')[0]),
  last: define('a', (items: unknown) => listOf(items, 'find last').at(-1)),
  rest: define('a', (items: unknown) => listOf(items, 'find rest').slice(1)),
  initial: define('a', (items: unknown) => listOf(items, 'find initial').slice(0, -1)),
  reverse: define('a', (items: unknown) => [...listOf(items, 'find reverse')].reverse()),
  compact: define('a', (items: unknown) => listOf(items, 'compact').filter(isTrue)),
  uniq: define('a', (items: unknown) =>
    listOf(items, 'find uniq').filter((one, index, all) => !includes(all.slice(0, index), one)),
  ),
  without: define('aa*', (items: unknown, ...omitted: unknown[]) =>
    listOf(items, 'find without').filter((one) => !includes(omitted, one)),
  ),
  has: define('aa', (item: unknown, items: unknown) => includes(listOf(items ?? [], 'find has'), item)),
  concat: define('a*', (...lists: unknown[]) => lists.flatMap((items) => listOf(items, 'concat'))),
  slice: define('aa*', slice),
  chunk: define('ia', chunk),
  dict: define('a*', dict),
  get: define('ms', (map: Values, key: string) => (Object.hasOwn(map, key) ? map[key] : '')),
  set: define('msa', put),
  unset: define('ms', (map: Values, key: string) => delete map[key] && map),
  hasKey: define('ms', (map: Values, key: string) => Object.hasOwn(map, key)),
  pluck: define('sm*', (key: string, ...maps: Values[]) =>
    maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
  ),
  keys: define('m*', (...maps: Values[]) => maps.flatMap(keysOf)),
  values: define('m', (map: Values) => keysOf(map).map((key) => map[key])),
  pick: define('ms*', (map: Values, ...keys: string[]) => filtered(map, (key) => keys.includes(key))),
  omit: define('ms*', (map: Values, ...keys: string[]) => filtered(map, (key) => !keys.includes(key))),
  dig: define('a*', dig),
  merge: define('mm*', (...maps: Values[]) => maps.reduce((target, source) => merge(target, source, false))),
  mergeOverwrite: define('mm*', (...maps: Values[]) => maps.reduce((target, source) => merge(target, source, true))),
}

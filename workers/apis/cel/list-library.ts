// Like apiserver/pkg/cel/library/lists.go, and sets of cel-go/ext/sets.go.
import { type Environment, Optional } from '@marcbachmann/cel-js'
import { celEqual } from './equality.ts'
import { addOnce } from './string-library.ts'

type List = readonly unknown[]

class Sets {}
class Lists {}

export function addLists(environment: Environment): void {
  const add = (signature: string, handler: (...values: never[]) => unknown) => addOnce(environment, signature, handler)
  add('list.isSorted(): bool', (list: List) => list.every((one, i) => i === 0 || compare(list[i - 1], one) <= 0))
  for (const type of ['int', 'uint', 'double'])
    add(`list<${type}>.sum(): ${type}`, (list: List) => sum(list, type === 'double' ? 0 : 0n))
  add('list.min(): dyn', (list: List) => best(list, 'min', -1))
  add('list.max(): dyn', (list: List) => best(list, 'max', 1))
  add('list.indexOf(dyn): int', (list: List, wanted: unknown) => BigInt(list.findIndex((one) => celEqual(one, wanted))))
  add('list.lastIndexOf(dyn): int', (list: List, wanted: unknown) =>
    BigInt(list.findLastIndex((one) => celEqual(one, wanted))),
  )
  add('list<T>.slice(int, int): list<T>', (list: List, from: bigint, to: bigint) =>
    slice(list, Number(from), Number(to)),
  )
  add('list<T>.sort(): list<T>', (list: List) => [...list].sort(compare))
  const isFirst = (one: unknown, i: number, list: List) => list.findIndex((other) => celEqual(other, one)) === i
  add('list<T>.distinct(): list<T>', (list: List) => list.filter(isFirst))
  add('list<T>.reverse(): list<T>', (list: List) => [...list].reverse())
  add('list.flatten(): list', (list: List) => list.flat())
  add('list.flatten(int): list', (list: List, depth: bigint) => list.flat(Number(depth)))
  const optional = (list: List, at: number) => (list.length === 0 ? Optional.none() : Optional.of(list.at(at)))
  add('list<T>.first(): optional<T>', (list: List) => optional(list, 0))
  add('list<T>.last(): optional<T>', (list: List) => optional(list, -1))
  environment.registerType('Lists', Lists)
  environment.registerConstant('lists', 'Lists', new Lists())
  add('Lists.range(int): list<int>', (_: Lists, to: bigint) => range(to))
  environment.registerType('Sets', Sets)
  environment.registerConstant('sets', 'Sets', new Sets())
  const has = (list: List, wanted: unknown) => list.some((one) => celEqual(one, wanted))
  const contains = (list: List, others: List) => others.every((one) => has(list, one))
  add('Sets.contains(list, list): bool', (_: Sets, list: List, others: List) => contains(list, others))
  add('Sets.equivalent(list, list): bool', (_: Sets, a: List, b: List) => contains(a, b) && contains(b, a))
  add('Sets.intersects(list, list): bool', (_: Sets, a: List, b: List) => a.some((one) => has(b, one)))
}

/** The cost limit of one expression. Each number in a range costs 1. */
const perCallLimit = 1_000_000

function range(to: bigint): List {
  if (to > perCallLimit) throw new Error('operation cancelled: actual cost limit exceeded')
  return Array.from({ length: Number(to) }, (_, i) => BigInt(i))
}

function slice(list: List, from: number, to: number): List {
  if (from < 0 || to < 0) throw new Error(`cannot slice(${from}, ${to}), negative indexes not supported`)
  if (from > to) throw new Error(`cannot slice(${from}, ${to}), start index must be less than or equal to end index`)
  if (to > list.length) throw new Error(`cannot slice(${from}, ${to}), list is length ${list.length}`)
  return list.slice(from, to)
}

function compare(a: unknown, b: unknown): number {
  const [left, right] = [comparable(a), comparable(b)]
  return left < right ? -1 : left > right ? 1 : 0
}

function comparable(value: unknown): number | bigint | string {
  if (typeof value === 'bigint' || typeof value === 'string') return value
  return Number(value)
}

function sum(list: List, zero: number | bigint): number | bigint {
  return list.reduce<number | bigint>(
    (all, one) => (typeof all === 'bigint' ? all + BigInt(one as bigint) : all + Number(one)),
    zero,
  )
}

function best(list: List, name: string, sign: 1 | -1): unknown {
  if (list.length === 0) throw new Error(`${name} called on empty list`)
  return list.reduce((chosen, one) => (compare(one, chosen) === sign ? one : chosen))
}

// Conversions of cel-go's standard library that cel-js lacks. Like cel-go/common/stdlib.
import { type Environment, EvaluationError } from '@marcbachmann/cel-js'
import { Duration, type UnsignedInt } from '@marcbachmann/cel-js/evaluator'
import { goRegExp } from '../../lib/go-regexp.ts'
import { addOnce } from './string-library.ts'

const [duration, timestamp] = ['google.protobuf.Duration', 'google.protobuf.Timestamp']

export function addConversions(environment: Environment): void {
  const add = (signature: string, handler: (...values: never[]) => unknown) => addOnce(environment, signature, handler)
  add('int(uint): int', (value: UnsignedInt) => value.valueOf())
  add(`int(${duration}): int`, nanosecondsOf)
  add(`int(${timestamp}): int`, (at: Date) => BigInt(Math.floor(at.getTime() / 1000)))
  add(`string(${duration}): string`, (value: Duration) => `${Number(nanosecondsOf(value)) / 1e9}s`)
  add(`string(${timestamp}): string`, (at: Date) => at.toISOString().replace(/\.?0*Z$/, 'Z'))
  add(`duration(int): ${duration}`, (nanoseconds: bigint) => {
    return new Duration(nanoseconds / 1_000_000_000n, Number(nanoseconds % 1_000_000_000n))
  })
  add(`duration(${duration}): ${duration}`, (value: Duration) => value)
  add(`timestamp(${timestamp}): ${timestamp}`, (at: Date) => at)
  add('matches(string, string): bool', (text: string, pattern: string) => {
    const expression = goRegExp(pattern)
    if (expression === undefined) throw new EvaluationError({ message: `error parsing regexp: \`${pattern}\`` })
    return expression.test(text)
  })
  const compare = (sign: string, isRight: (order: number) => boolean) =>
    environment.registerOperator(`bytes ${sign} bytes`, (a: Uint8Array, b: Uint8Array) => isRight(orderOf(a, b)))
  compare('<', (order) => order < 0)
  compare('<=', (order) => order <= 0)
  compare('>', (order) => order > 0)
  compare('>=', (order) => order >= 0)
}

function nanosecondsOf({ seconds, nanos }: Duration): bigint {
  return seconds * 1_000_000_000n + BigInt(nanos)
}

function orderOf(a: Uint8Array, b: Uint8Array): number {
  const place = a.findIndex((byte, i) => byte !== b[i])
  return place === -1 ? a.length - b.length : (a[place] ?? 0) - (b[place] ?? -1)
}

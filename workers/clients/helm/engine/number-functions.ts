// Sprig's arithmetic, conversions and semantic versions.
import type { TemplateFunction, TemplateFunctions } from '#workers/lib/go-template/builtins.ts'
import { goText } from '#workers/lib/go-template/text.ts'
import { numberOf, WholeFloat, withGoType } from '#workers/lib/go-template/values.ts'
import { compareVersions, parseConstraint, parseVersion, type Version } from '../chart/semver.ts'
import { countOf, define, problem } from './define.ts'

/** Like cast.ToFloat64: what is not a number is 0. */
function toFloat(value: unknown): number {
  const number = numberOf(value) ?? (typeof value === 'object' ? 0 : Number(value))
  return Number.isFinite(number) ? number : 0
}

function toInteger(value: unknown): number {
  if (typeof value === 'string' && /^0\d+$/.test(value)) return Number(`0o${value}`) || 0
  // Like cast.ToInt64: text may end in `.0`, but has no other fraction and no exponent.
  if (typeof value === 'string' && !/^[-+]?(\d+|0x[\da-f]+|0o[0-7]+|0b[01]+)(\.0+)?$/i.test(value)) return 0
  return Math.trunc(toFloat(value)) + 0
}

function float(value: number): unknown {
  // Sprig computes in decimal, where 0.1 + 0.2 is 0.3.
  const rounded = Number.isInteger(value) ? value : Number(value.toPrecision(15))
  return Number.isInteger(rounded) ? new WholeFloat(rounded) : rounded
}

type Operation = (a: number, b: number) => number

const integers = (parameters: string, operation: Operation): TemplateFunction =>
  define(parameters, (first: unknown, ...rest: unknown[]) =>
    rest.map(toInteger).reduce((a, b) => operation(a, b), toInteger(first)),
  )
const floats = (operation: Operation): TemplateFunction =>
  define('aa*', (...values: unknown[]) => float(values.map(toFloat).reduce((a, b) => operation(a, b))))
const divisor = (value: number): number => (value === 0 ? problem('runtime error: integer divide by zero') : value)

function untilStep(from: bigint, to: bigint, step: bigint): bigint[] {
  const length = step === 0n ? 0 : Math.max(0, Math.ceil(Number(to - from) / Number(step)))
  return Array.from({ length: countOf(length) }, (_, index) => from + BigInt(index) * step)
}

function seq(...args: bigint[]): string {
  const [from = 1n, step] = args.slice(0, -1)
  const to = args.at(-1) ?? 0n
  const direction = to < from ? -1n : 1n
  return untilStep(from, to + direction, step ?? direction).join(' ')
}

const versionOf = (text: string): Version => parseVersion(text) ?? problem('invalid semantic version')

function semver(original: string): unknown {
  const version = versionOf(original)
  const { numbers, prerelease, metadata } = version
  const text = (): string => numbers.join('.') + (prerelease && `-${prerelease}`) + (metadata && `+${metadata}`)
  const compare = (other: unknown): number => compareVersions(version, versionOf(goText(other)))
  return withGoType(
    {
      Major: numbers[0],
      Minor: numbers[1],
      Patch: numbers[2],
      Prerelease: prerelease,
      Metadata: metadata,
      Original: original,
    },
    {
      name: '*semver.Version',
      isStruct: true,
      text,
      json: text,
      methods: {
        String: text,
        Compare: (other) => BigInt(compare(other)),
        Equal: (other) => compare(other) === 0,
        LessThan: (other) => compare(other) < 0,
        GreaterThan: (other) => compare(other) > 0,
      },
    },
  )
}

export const numberFunctions: TemplateFunctions = {
  int: define('a', (value: unknown) => BigInt(toInteger(value))),
  int64: define('a', toInteger),
  float64: define('a', (value: unknown) => float(toFloat(value))),
  atoi: define('s', (text: string) => (/^[-+]?\d+$/.test(text) ? BigInt(text) : 0n)),
  toDecimal: define('a', (value: unknown) => Number.parseInt(goText(value), 8) || 0),
  add: integers('a*', (a, b) => a + b),
  add1: define('a', (value: unknown) => toInteger(value) + 1),
  sub: integers('aa', (a, b) => a - b),
  mul: integers('aa*', (a, b) => a * b),
  div: integers('aa', (a, b) => Math.trunc(a / divisor(b))),
  mod: integers('aa', (a, b) => a % divisor(b)),
  max: integers('aa*', Math.max),
  min: integers('aa*', Math.min),
  addf: floats((a, b) => a + b),
  add1f: define('a', (value: unknown) => float(toFloat(value) + 1)),
  subf: floats((a, b) => a - b),
  mulf: floats((a, b) => a * b),
  divf: floats((a, b) => a / divisor(b)),
  maxf: floats(Math.max),
  minf: floats(Math.min),
  floor: define('a', (value: unknown) => float(Math.floor(toFloat(value)))),
  ceil: define('a', (value: unknown) => float(Math.ceil(toFloat(value)))),
  round: define('ai', (value: unknown, digits: bigint) =>
    float(Math.round(toFloat(value) * 10 ** Number(digits)) / 10 ** Number(digits)),
  ),
  until: define('i', (count: bigint) => untilStep(0n, count, count < 0n ? -1n : 1n)),
  untilStep: define('iii', untilStep),
  seq: define('i*', seq),
  semver: define('s', semver),
  semverCompare: define('ss', (constraint: string, version: string) =>
    (parseConstraint(constraint) ?? problem(`improper constraint: "${constraint}"`))(versionOf(version)),
  ),
}

// The values of Go templates. An integral `number` is an int64, any other a float64, and a bigint is an int.
import { isObject } from '../../apimachinery/json-value.ts'

/** The result of looking up a key that is not there: `<no value>`, Go's invalid reflect.Value. */
export const missing = Symbol('no value')

/** A float64 with an integral value, such as the literal `2.0`. */
export class WholeFloat {
  readonly value: number
  constructor(value: number) {
    this.value = value
  }
}

/** Describes an object or array that stands for a named Go type. */
export type GoType = {
  readonly name: string
  /** Unknown fields of a struct are errors. */
  readonly isStruct?: boolean
  readonly methods?: Readonly<Record<string, (...args: unknown[]) => unknown>>
  /** The String method. */
  readonly text?: () => string
  /** The value as encoding/json sees it. */
  readonly json?: () => unknown
}

const goTypes = new WeakMap<object, GoType>()

export function withGoType<T extends object>(value: T, type: GoType): T {
  goTypes.set(value, type)
  return value
}

export function goTypeOf(value: unknown): GoType | undefined {
  return typeof value === 'object' && value !== null ? goTypes.get(value) : undefined
}

export function isNothing(value: unknown): boolean {
  return value === undefined || value === null || value === missing
}

/** Undefined if the value is not a number. */
export function numberOf(value: unknown): number | undefined {
  if (value instanceof WholeFloat) return value.value
  return typeof value === 'number' || typeof value === 'bigint' ? Number(value) : undefined
}

export type Kind = 'bool' | 'string' | 'int' | 'float' | 'map' | 'slice' | 'nil'

export function kindOf(value: unknown): Kind {
  if (isNothing(value)) return 'nil'
  if (typeof value === 'string') return 'string'
  if (typeof value === 'boolean') return 'bool'
  if (typeof value === 'bigint') return 'int'
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float'
  if (value instanceof WholeFloat) return 'float'
  return Array.isArray(value) ? 'slice' : 'map'
}

const typeNames: Readonly<Record<Kind, string>> = {
  bool: 'bool',
  string: 'string',
  int: 'int64',
  float: 'float64',
  map: 'map[string]interface {}',
  slice: '[]interface {}',
  nil: '<nil>',
}

export function typeName(value: unknown): string {
  return typeof value === 'bigint' ? 'int' : (goTypeOf(value)?.name ?? typeNames[kindOf(value)])
}

export function isTrue(value: unknown): boolean {
  const number = numberOf(value)
  if (number !== undefined) return number !== 0
  if (isNothing(value) || value === false || value === '') return false
  if (Array.isArray(value)) return value.length > 0
  return isObject(value) ? Object.keys(value).length > 0 : true
}

// What Go templates reckon with. Objects come from JSON, whose whole numbers are int64 and others float64. The whole numbers of a
// template itself are int: here they are bigint.
import { isObject } from '../../../apimachinery/json-value.ts'
import { goText } from './go-text.ts'

/** A key that is not there: `<no value>`. */
export const missing = Symbol('no value')

/** A number of the template that is whole, and written as if it were not: `2.0`. */
export class WholeFloat {
  readonly value: number
  constructor(value: number) {
    this.value = value
  }
}

export function isNothing(value: unknown): boolean {
  return value === undefined || value === null || value === missing
}

/** Undefined for what is no number. */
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
  return typeof value === 'bigint' ? 'int' : typeNames[kindOf(value)]
}

export function textOf(value: unknown): string {
  return goText(value instanceof WholeFloat ? value.value : value)
}

export function isTrue(value: unknown): boolean {
  const number = numberOf(value)
  if (number !== undefined) return number !== 0
  if (isNothing(value) || value === false || value === '') return false
  if (Array.isArray(value)) return value.length > 0
  return isObject(value) ? Object.keys(value).length > 0 : true
}

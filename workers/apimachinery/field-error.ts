// What is wrong with a field of an object, worded as upstream words it. Like apimachinery/pkg/util/validation/field.
import { goQuote } from './go-string.ts'

type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueTypeInvalid'
  | 'InternalError'

export type FieldError = {
  readonly type: FieldErrorType
  /** `spec.template.spec.containers[0].name`. */
  readonly field: string
  /** Type, value and reason without the field: `Required value: must specify a name`. */
  readonly body: string
}

export function required(field: string, detail = ''): FieldError {
  return noted({ type: 'FieldValueRequired', field, body: withDetail('Required value', detail) })
}

export function invalid(field: string, value: unknown, detail: string): FieldError {
  return noted({ type: 'FieldValueInvalid', field, body: withDetail(`Invalid value: ${show(value)}`, detail) })
}

/** The supported values are told in the order given: upstream sorts them nearly always, but not here. */
export function notSupported(field: string, value: unknown, supported: readonly string[]): FieldError {
  const list = supported.map((one) => JSON.stringify(one))
  const detail = list.length > 0 ? `supported values: ${list.join(', ')}` : ''
  return noted({ type: 'FieldValueNotSupported', field, body: withDetail(`Unsupported value: ${show(value)}`, detail) })
}

export function duplicate(field: string, value: unknown, detail = ''): FieldError {
  return noted({ type: 'FieldValueDuplicate', field, body: withDetail(`Duplicate value: ${show(value)}`, detail) })
}

/** Of each value whether it was there before. To look for its first index takes minutes with lists as long as a request may be. */
export function repeats(values: readonly unknown[]): readonly boolean[] {
  const seen = new Set<unknown>()
  return values.map((value) => seen.size === seen.add(value).size)
}

export function forbidden(field: string, detail: string): FieldError {
  return noted({ type: 'FieldValueForbidden', field, body: withDetail('Forbidden', detail) })
}

export function internalError(field: string, detail: string): FieldError {
  return noted({ type: 'InternalError', field, body: withDetail('Internal error', detail) })
}

export function notFound(field: string, value: unknown): FieldError {
  return noted({ type: 'FieldValueNotFound', field, body: `Not found: ${show(value)}` })
}

export function tooLong(field: string, maxBytes: number): FieldError {
  const detail = `may not be more than ${maxBytes} ${maxBytes === 1 ? 'byte' : 'bytes'}`
  return noted({ type: 'FieldValueTooLong', field, body: withDetail('Too long', detail) })
}

export function tooMany(field: string, actual: number, max: number): FieldError {
  return noted({
    type: 'FieldValueTooMany',
    field,
    body: `Too many: ${actual}: must have at most ${max} ${max === 1 ? 'item' : 'items'}`,
  })
}

/** `spec.replicas: Invalid value: -1: must be greater than or equal to 0`. */
export function formatFieldError(error: FieldError): string {
  return `${error.field}: ${error.body}`
}

/** More than anybody reads. */
const mostErrors = 10_000
const mostLetters = 10_000_000

/** What one validation has found so far. */
type Found = { readonly errors: FieldError[]; letters: number }

/** Ends a validation that has found enough. */
class Enough extends Error {
  readonly found: Found
  constructor(found: Found) {
    super()
    this.found = found
  }
}

let found: Found | undefined

/**
 * What a validation finds. Unlike Kubernetes, it ends after the first ten thousand errors: a request may hold a million,
 * and each may quote the whole list that it is about.
 */
export function firstErrors(validate: () => readonly FieldError[]): readonly FieldError[] {
  const outer = found
  const own: Found = { errors: [], letters: 0 }
  found = own
  try {
    return validate()
  } catch (error) {
    if (!(error instanceof Enough) || error.found !== own) throw error
    return own.errors
  } finally {
    found = outer
  }
}

function noted(error: FieldError): FieldError {
  if (found === undefined) return error
  found.errors.push(error)
  found.letters += error.field.length + error.body.length
  if (found.errors.length >= mostErrors || found.letters >= mostLetters) throw new Enough(found)
  return error
}

function withDetail(text: string, detail: string): string {
  return detail === '' ? text : `${text}: ${detail}`
}

/** Strings in quotes; since 1.33 anything larger as Go writes JSON, which escapes what HTML would read. */
function show(value: unknown): string {
  if (value === undefined) return 'null'
  if (typeof value === 'string') return goQuote(value)
  const text = JSON.stringify(value)
  if (typeof value !== 'object') return text
  return text.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)
}

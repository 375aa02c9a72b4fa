// Decodes a request body into an API type, with the error messages of Go's JSON decoder. Unknown fields are dropped and reported.
// Nulls and empty values are omitted where Go omits them. Unchanged values are shared with the input, so a pod from a previously
// decoded template is cheap to decode.
import { ListCache } from '../apimachinery/list-diff.ts'
import { canonicalQuantity } from '../apimachinery/quantity.ts'
import type { FieldSchema } from '../apimachinery/schema.ts'
import { typeSchema } from '../apimachinery/schema.ts'
import { joined } from '../apimachinery/share.ts'
import { canonicalMicroTime, canonicalTime, timeError } from '../apimachinery/time.ts'
import { base64Error } from './base64.ts'
import { conversionError, type Shape } from './conversion-error.ts'
import { disabledFields } from './disabled-fields.ts'
import { openapi } from './openapi.ts'
import { zeroScalar } from './zero-value.ts'

export type Decoded =
  | {
      readonly value: unknown
      /** Paths like `spec.template.spec.containers[0].imagee`, in the order of the input, 100 at most. */
      readonly unknownFields: readonly string[]
    }
  /** As in `json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32`. */
  | {
      readonly error: string
      /** The unstructured converter's message for the same error, if it differs. */
      readonly conversion?: string | undefined
    }

/** Decodes a value as the type called `apps.v1.Deployment`. Top-level fields that it shares with `known` are kept as they are. */
export function decode(type: string, value: unknown, known?: object): Decoded {
  depth = 0
  knownFields = known as Plain | undefined
  unknown = []
  freeFormBudget = maxFreeFormValues
  try {
    if (value === null || value === undefined) return { value: {}, unknownFields: [] }
    return { value: decodeStruct(structType(type), value), unknownFields: unknown }
  } catch (error) {
    if (error instanceof DecodeError) return { error: error.message, conversion: error.conversion }
    throw error
  }
}

/** Formats the errors of strict decoding. Like runtime.NewStrictDecodingError. */
export function strictDecodingError(findings: readonly string[]): string {
  return `strict decoding error: ${findings.join(', ')}`
}

export function unknownField(path: string): string {
  return `unknown field ${JSON.stringify(path)}`
}

class DecodeError extends Error {
  readonly conversion: string | undefined
  constructor(message: string, conversion?: string) {
    super(message)
    this.conversion = conversion
  }
}

/** Values of these types are often shared by reference, so their results are cached. */
const remembered = new Set([
  'core.v1.PodSpec',
  'core.v1.PodTemplateSpec',
  'core.v1.Container',
  'core.v1.Volume',
  'core.v1.ServiceSpec',
  'apps.v1.DeploymentSpec',
  'apps.v1.ReplicaSetSpec',
  'apps.v1.DaemonSetSpec',
  'batch.v1.JobSpec',
  'meta.v1.LabelSelector',
])
/** Elements of longer lists are not cached: no pod has that many containers, and a very large cache is slow to fill. */
const maxRememberedElements = 1000
const maxUnknownFields = 100
const maxFreeFormDepth = 200
const maxFreeFormValues = 1_000_000

type Struct = {
  readonly name: string
  readonly fields: ReadonlyMap<string, FieldSchema>
  /** The fields that are written even when empty. */
  readonly fills: readonly (readonly [name: string, value: unknown])[]
  readonly disabled: readonly string[] | undefined
  readonly seen: WeakMap<object, object> | undefined
  /** Long lists of this type that needed no change. */
  readonly cleanLists: ListCache<true>
}
type Plain = Record<string, unknown>

// The decoder's current position. Decoding is synchronous, so module-level state is safe.
const path: (string | number)[] = []
const owners: string[] = []
let depth = 0
let unknown: string[] = []
let freeFormBudget = 0
let knownFields: Plain | undefined

const structs = new Map<string, Struct>()

function structType(name: string): Struct {
  const found = structs.get(name)
  if (found !== undefined) return found
  const schema = typeSchema(openapi, name)
  if (schema === undefined) throw new Error(`no type ${name}`)
  const seen = remembered.has(name) ? new WeakMap<object, object>() : undefined
  const fills: [string, unknown][] = []
  const type = {
    name,
    fields: schema.fields,
    fills,
    disabled: disabledFields[name],
    seen,
    cleanLists: new ListCache<true>(),
  }
  structs.set(name, type)
  for (const field of schema.fields.values()) {
    const value = emptyValue(field)
    if (value !== undefined) fills.push([field.name, value])
  }
  return type
}

/** Required lists that may be empty: a LimitRange's limits, a CSINode's drivers and a Job policy's rules. */
const maybeEmpty: ReadonlySet<string> = new Set(['limits', 'drivers', 'rules'])

/** The value that Go encodes for an unset field. A required field stays absent instead of becoming null. */
function emptyValue(field: FieldSchema): unknown {
  if (!field.isAlwaysWritten) return undefined
  if (field.isPointer || field.container !== 'one')
    return field.isRequired && !maybeEmpty.has(field.name) ? undefined : null
  return field.isStruct ? Object.fromEntries(structType(field.type).fills) : zeroScalar(field.type)
}

function decodeStruct(type: Struct, value: unknown): object {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw mismatch(value, 'struct', goStruct(type.name))
  const known = type.seen?.get(value)
  if (known !== undefined) return known
  const unknownBefore = unknown.length
  const decoded = decodeFields(type, value as Plain)
  if (type.seen !== undefined && unknown.length === unknownBefore) {
    type.seen.set(value, decoded)
    if (decoded !== value) type.seen.set(decoded, decoded)
  }
  return decoded
}

function decodeFields(type: Struct, value: Plain): object {
  let copy: Plain | undefined
  owners[depth] = type.name
  depth++
  for (const key in value) {
    const before = value[key]
    const field = type.fields.get(key)
    path[depth - 1] = key
    const isKnown = depth === 1 && before !== undefined && knownFields?.[key] === before
    const decoded = isKnown ? before : field === undefined ? dropUnknown() : decodeField(field, before)
    const after = type.disabled?.includes(key) ? undefined : decoded
    if (copy !== undefined) {
      if (after !== undefined) copy[key] = after
    } else if (after !== before || before === undefined) {
      copy = copyUntil(value, key)
      if (after !== undefined) copy[key] = after
    }
  }
  depth--
  for (const [name, empty] of type.fills) {
    const present = copy ?? value
    if (present[name] !== undefined && Object.hasOwn(present, name)) continue
    copy ??= joined(value, {}) as Plain
    copy[name] = empty
  }
  return copy ?? value
}

function copyUntil(value: Plain, end: string): Plain {
  const copy: Plain = {}
  for (const key in value) {
    if (key === end) break
    copy[key] = value[key]
  }
  return copy
}

function dropUnknown(): undefined {
  if (unknown.length < maxUnknownFields) unknown.push(formatPath(true))
}

/** Undefined: the field is absent, or empty and left out. */
function decodeField(field: FieldSchema, value: unknown): unknown {
  if (value === null || value === undefined) return field.isAlwaysWritten ? emptyValue(field) : undefined
  if (field.container === 'list') return decodeList(field, value)
  if (field.container === 'map') return decodeMap(field, value)
  if (field.mayBeBoolean && typeof value === 'boolean') return value
  if (field.isStruct) return decodeStruct(structType(field.type), value)
  const decoded = decodeScalar(field, value)
  if (field.isPointer || field.isAlwaysWritten) return decoded
  return decoded === '' || decoded === 0 || decoded === false ? undefined : decoded
}

function decodeList(field: FieldSchema, value: unknown): unknown {
  if (!Array.isArray(value)) throw mismatch(value, 'list', `[]${goElement(field)}`)
  if (value.length === 0) {
    if (field.isPointer) return value
    const empty = emptyValue(field)
    return field.isAlwaysWritten && empty === undefined ? value : (empty as null | undefined)
  }
  let copy: unknown[] | undefined
  const listed = field.isStruct ? structType(field.type) : undefined
  const type = listed?.seen && value.length > maxRememberedElements ? { ...listed, seen: undefined } : listed
  owners[depth] = owners[depth - 1] ?? ''
  depth++
  const added = type?.cleanLists.get(value)?.added
  for (let n = 0; n < (added ?? value).length; n++) {
    const i = added?.[n] ?? n
    const before: unknown = value[i]
    path[depth - 1] = i
    const after =
      type === undefined ? decodeScalar(field, before ?? emptyScalar(field)) : decodeStruct(type, before ?? {})
    if (after === before) continue
    copy ??= value.slice()
    copy[i] = after
  }
  depth--
  if (copy === undefined) type?.cleanLists.set(value, true)
  return copy ?? value
}

function decodeMap(field: FieldSchema, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) throw mismatch(value, 'map', goMap(field))
  let entries = 0
  let changed = false
  const plain = value as Plain
  const type = field.isStruct ? structType(field.type) : undefined
  const holdsLists = field.type.startsWith('[')
  const decodeOne = (one: unknown) => {
    if (type !== undefined) return decodeStruct(type, one ?? {})
    return holdsLists ? decodeTexts(field, one) : decodeScalar(field, one ?? emptyScalar(field))
  }
  for (const key in plain) {
    entries++
    const before = plain[key]
    if (before === undefined || decodeOne(before) !== before) changed = true
  }
  if (entries === 0 && !field.isAlwaysWritten) return undefined
  if (!changed) return value
  // Unlike assignment, fromEntries treats __proto__ as an ordinary key.
  const defined = Object.entries(plain).filter(([, one]) => one !== undefined)
  return Object.fromEntries(defined.map(([key, one]) => [key, decodeOne(one)]))
}

/** A list of strings as a value of a map. */
function decodeTexts(field: FieldSchema, value: unknown): unknown {
  if (value === null) return value
  if (!Array.isArray(value)) throw mismatch(value, 'list', field.goType ?? '[]string')
  for (const one of value) if (typeof one !== 'string') throw mismatch(one, 'scalar', 'string')
  return value
}

function emptyScalar(field: FieldSchema): unknown {
  if (field.type === 'b') return false
  return 'ild'.includes(field.type) ? 0 : ''
}

function decodeScalar(field: FieldSchema, value: unknown): unknown {
  switch (field.type) {
    case 's':
      if (typeof value === 'string') return value
      throw mismatch(value, 'scalar', field.goType ?? 'string')
    case 'b':
      if (typeof value === 'boolean') return value
      throw mismatch(value, 'scalar', 'bool')
    case 'i':
      if (typeof value === 'number' && (value | 0) === value) return value
      throw mismatch(value, 'scalar', 'int32')
    case 'l':
      if (typeof value === 'number' && Number.isSafeInteger(value)) return value
      throw mismatch(value, 'scalar', 'int64')
    case 'd':
      if (typeof value === 'number') return value
      throw mismatch(value, 'scalar', 'float64')
    case 'q':
      return decodeQuantity(value)
    case 'x':
      return decodeIntOrString(value)
    case 't':
    case 'T':
      return decodeTime(field.type, value)
    case 'y':
      return decodeBytes(value)
    default:
      return decodeFreeForm(value, 0)
  }
}

function decodeQuantity(value: unknown): string {
  const text = typeof value === 'number' ? String(value) : typeof value === 'string' ? value.trim() : '?'
  const canonical = canonicalQuantity(text)
  if (canonical !== undefined) return canonical
  const regex = '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'
  // Upstream quotes this pattern, but also rejects a number with two decimal points.
  if (!/^[+-]?(?:\d+\.?\d*|\.\d+)[eEinumkKMGTP]*[-+]?\d*$/.test(text))
    throw new DecodeError(`quantities must match the regular expression '${regex}'`)
  throw new DecodeError("unable to parse quantity's suffix")
}

function decodeIntOrString(value: unknown): number | string {
  if (typeof value === 'string') return value
  if (typeof value === 'number' && (value | 0) === value) return value
  throw mismatch(value, 'own', 'int32')
}

function decodeTime(type: 't' | 'T', value: unknown): string | undefined {
  if (typeof value !== 'string') throw mismatch(value, 'own', 'string')
  const canonical = type === 't' ? canonicalTime(value) : canonicalMicroTime(value)
  if (canonical === undefined) throw new DecodeError(timeError(value, type === 'T'))
  return canonical
}

function decodeBytes(value: unknown): string {
  if (typeof value !== 'string') throw mismatch(value, 'list', '[]uint8')
  const error = base64Error(value)
  if (error !== undefined) throw new DecodeError(error)
  return value
}

/** Accepts any JSON value, up to a limit on depth and size. */
function decodeFreeForm(value: unknown, level: number): unknown {
  if (--freeFormBudget < 0 || level > maxFreeFormDepth) throw new DecodeError('json: exceeded max depth')
  if (typeof value === 'object' && value !== null) {
    for (const one of Array.isArray(value) ? value : Object.values(value)) decodeFreeForm(one, level + 1)
  }
  return value
}

// ---- Go's error messages

/** `own` marks a type with a custom unmarshaler, whose error has no field path. */
function mismatch(value: unknown, shape: Shape | 'own', goType: string): DecodeError {
  const what = goValue(value, goType)
  const alone = `json: cannot unmarshal ${what} into Go value of type ${goType}`
  const conversion = shape === 'own' ? alone : conversionError(value, shape, goType)
  if (depth === 0) return new DecodeError(alone, conversion)
  const owner = (owners[depth - 1] ?? '').split('.')[2] ?? ''
  return new DecodeError(
    `json: cannot unmarshal ${what} into Go struct field ${owner}.${formatPath(false)} of type ${goType}`,
    conversion,
  )
}

function goValue(value: unknown, goType: string): string {
  if (Array.isArray(value)) return 'array'
  if (typeof value === 'number') return /^u?int/.test(goType) ? `number ${value}` : 'number'
  return typeof value === 'boolean' ? 'bool' : typeof value === 'string' ? 'string' : 'object'
}

function goStruct(name: string): string {
  const [, version, type] = name.split('.')
  return type === undefined ? `v1.${name}` : `${version}.${type}`
}

function goElement(field: FieldSchema): string {
  if (field.isStruct) return goStruct(field.type)
  return field.goType ?? { s: 'string', i: 'int32', l: 'int64', b: 'bool' }[field.type] ?? 'string'
}

function goMap(field: FieldSchema): string {
  if (field.goType !== undefined) return field.goType
  if (field.type === 'o') return goStruct(field.name)
  return field.type === 'y' ? 'map[string][]uint8' : `map[string]${goElement(field)}`
}

function formatPath(withIndexes: boolean): string {
  let text = ''
  for (let i = 0; i < depth; i++) {
    const part = path[i]
    if (typeof part === 'number') text += withIndexes ? `[${part}]` : ''
    else text += text === '' ? part : `.${part}`
  }
  return text
}

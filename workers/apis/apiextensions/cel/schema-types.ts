// Converts schemas to CEL types, and JSON to CEL values. Rules can access only the fields that the schema specifies. Like
// apiserver/pkg/cel/common SchemaDeclType and UnstructuredToVal.
import type { Environment } from '@marcbachmann/cel-js'
import { base64Bytes } from '#workers/apimachinery/base64.ts'
import { newCelEnvironment } from '../../cel/environment.ts'
import { celEqual } from '../../cel/equality.ts'
import { isJsonObject, preservesUnknown, type Schema } from '../schema/json.ts'

/** The CEL type of a schema, and the conversion of its values. */
export type CelType = { readonly name: string; convert(value: unknown): unknown }

const metadataSchema: Schema = {
  type: 'object',
  properties: { name: { type: 'string' }, generateName: { type: 'string' } },
}

/**
 * Declares the CEL type of a schema and its descendants. `isRoot` marks the schema of a whole object. Types that share an
 * environment need distinct names.
 */
export function declareType(
  environment: Environment,
  schema: Schema,
  isRoot: boolean,
  name = 'selfType',
): CelType | undefined {
  return new Declaration(environment, name).declare(schema, isRoot)
}

class Declaration {
  readonly #environment: Environment
  readonly #name: string
  #count = 0

  constructor(environment: Environment, name: string) {
    this.#environment = environment
    this.#name = name
  }

  declare(schema: Schema, isRoot: boolean): CelType | undefined {
    const type = this.#declareOne(schema, isRoot)
    if (type === undefined) return undefined
    const convert = (value: unknown) => (value === null || value === undefined ? null : type.convert(value))
    return { name: type.name, convert }
  }

  #declareOne(schema: Schema, isRoot: boolean): CelType | undefined {
    if (schema['x-kubernetes-int-or-string'] || schema.format === 'int-or-string')
      return { name: 'dyn', convert: convertIntOrString }
    switch (schema.type) {
      case 'array':
        return this.#declareList(schema)
      case 'object':
        return this.#declareObject(schema, isRoot || schema['x-kubernetes-embedded-resource'] === true)
      case 'boolean':
        return { name: 'bool', convert: (value) => value }
      case 'number':
        return { name: 'double', convert: (value) => value }
      case 'integer':
        return { name: 'int', convert: convertInt }
      case 'string':
        return stringTypes[schema.format ?? ''] ?? { name: 'string', convert: (value) => value }
      default:
        return undefined
    }
  }

  #declareList({ items }: Schema): CelType | undefined {
    const item = items && this.declare(items, false)
    if (item === undefined) return undefined
    return {
      name: `list<${item.name}>`,
      convert: (value) => (Array.isArray(value) ? value.map((one: unknown) => item.convert(one)) : value),
    }
  }

  #declareObject(schema: Schema, isRoot: boolean): CelType | undefined {
    const { additionalProperties } = schema
    if (typeof additionalProperties === 'object' && schema.properties === undefined) {
      const value = this.declare(additionalProperties, false)
      return value && { name: `map<string, ${value.name}>`, convert: (map) => convertMap(map, value) }
    }
    if (additionalProperties === true && !preservesUnknown(schema)) return undefined
    const { properties = {} } = schema
    if (!isRoot || properties['metadata']?.properties?.['generateName']) return this.#declareStruct(properties)
    const meta = { apiVersion: { type: 'string' }, kind: { type: 'string' }, metadata: metadataSchema }
    return this.#declareStruct({ ...properties, ...meta })
  }

  #declareStruct(properties: Readonly<Record<string, Schema>>): CelType {
    const name = `${this.#name}${this.#count++}`
    const fields = new Map<string, { readonly field: string; readonly type: CelType }>()
    for (const [key, property] of Object.entries(properties)) {
      const field = escaped(key)
      const type = this.declare(property, false)
      if (field !== undefined && type !== undefined) fields.set(key, { field, type })
    }
    // The evaluator identifies a value's type by its class, so each type needs one.
    const ctor = class {}
    const types = Object.fromEntries([...fields.values()].map(({ field, type }) => [field, type.name]))
    this.#environment.registerType(name, { ctor, fields: types })
    this.#environment.registerOperator(`${name} == ${name}`, celEqual)
    this.#environment.registerOperator(`${name} == null`, () => false)
    const convert = (value: unknown) => {
      if (!isJsonObject(value)) return value
      const object = new ctor() as Record<string, unknown>
      // A null field is treated as absent.
      for (const [key, { field, type }] of fields)
        if (Object.hasOwn(value, key) && value[key] !== null) object[field] = type.convert(value[key])
      return object
    }
    return { name, convert }
  }
}

function convertMap(map: unknown, type: CelType): unknown {
  if (!isJsonObject(map)) return map
  return new Map(Object.entries(map).map(([key, value]) => [key, type.convert(value)]))
}

function convertInt(value: unknown): unknown {
  return typeof value === 'number' && Number.isInteger(value) ? BigInt(value) : value
}

function bytesOf(value: unknown): unknown {
  const bytes = typeof value === 'string' ? base64Bytes(value) : undefined
  return bytes === undefined ? value : Uint8Array.from(bytes)
}

function convertIntOrString(value: unknown): unknown {
  return typeof value === 'number' ? convertInt(value) : value
}

const readers = new Map<string, (values: { readonly text: string }) => unknown>()

/** Parses a string with one of CEL's own conversion functions. */
function reading(call: string): (value: unknown) => unknown {
  return (value) => {
    if (typeof value !== 'string') return value
    const reader = readers.get(call) ?? newCelEnvironment().registerVariable('text', 'string').parse(call)
    readers.set(call, reader)
    return reader({ text: value })
  }
}

const timestamp: CelType = { name: 'google.protobuf.Timestamp', convert: reading('timestamp(text)') }
const stringTypes: Readonly<Record<string, CelType>> = {
  byte: { name: 'bytes', convert: bytesOf },
  duration: { name: 'google.protobuf.Duration', convert: reading('duration(text)') },
  date: { name: timestamp.name, convert: (value) => (typeof value === 'string' ? new Date(Date.parse(value)) : value) },
  'date-time': timestamp,
}

const reserved: ReadonlySet<string> = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
)
const escapes: Readonly<Record<string, string>> = {
  __: '__underscores__',
  '.': '__dot__',
  '-': '__dash__',
  '/': '__slash__',
}

/** A property's name in an expression, or undefined if it cannot be escaped. Like apiserver/pkg/cel Escape. */
export function escaped(name: string): string | undefined {
  if (name === '' || /^\d/.test(name)) return undefined
  if (reserved.has(name)) return `__${name}__`
  if (/[^A-Za-z0-9_./-]/.test(name)) return undefined
  return name.replace(/__|[./-]/g, (found) => escapes[found] ?? found)
}

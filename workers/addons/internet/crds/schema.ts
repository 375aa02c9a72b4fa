// Builders for compact CustomResourceDefinitions.
import type { JsonObject } from '#workers/apimachinery/json-value.ts'

export type Schema = JsonObject

const described = (description: string): Schema => (description === '' ? {} : { description })

export function text(description = '', more: Schema = {}): Schema {
  return { type: 'string', ...described(description), ...more }
}

/** `values` are separated by spaces. */
export function choice(description: string, values: string, fallback?: string): Schema {
  return text(description, { enum: values.split(' '), default: fallback })
}

export function integer(description = '', more: Schema = {}): Schema {
  return { type: 'integer', ...described(description), ...more }
}

export function flag(description: string): Schema {
  return { type: 'boolean', description }
}

export function list(description: string, items: Schema, more: Schema = {}): Schema {
  return { type: 'array', ...described(description), items, ...more }
}

/** A property whose name ends with `!` is required. */
export function struct(description: string, fields: Readonly<Record<string, Schema>>, more: Schema = {}): Schema {
  const required = Object.keys(fields)
    .filter((name) => name.endsWith('!'))
    .map((name) => name.slice(0, -1))
  const properties = Object.fromEntries(Object.entries(fields).map(([name, schema]) => [name.replace('!', ''), schema]))
  return { type: 'object', ...described(description), properties, ...(required.length > 0 && { required }), ...more }
}

export function textMap(description: string): Schema {
  return { type: 'object', description, additionalProperties: text() }
}

export const keepsUnknown: Schema = { 'x-kubernetes-preserve-unknown-fields': true }

/** An object whose fields are not checked. */
export function open(description: string): Schema {
  return { type: 'object', description, ...keepsUnknown }
}

export function rules(...pairs: readonly (readonly [rule: string, message: string])[]): Schema {
  return { 'x-kubernetes-validations': pairs.map(([rule, message]) => ({ rule, message })) }
}

export function keyedBy(key: string): Schema {
  return { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] }
}

export const conditions: Schema = list(
  'What the controller observed.',
  struct('', {
    'type!': text(),
    'status!': choice('', 'True False Unknown'),
    'reason!': text(),
    'message!': text(),
    'lastTransitionTime!': text('', { format: 'date-time' }),
    observedGeneration: integer(),
  }),
  keyedBy('type'),
)

export const conditionPath = (type: string): string => `.status.conditions[?(@.type=="${type}")].status`

export type Definition = {
  readonly kind: string
  readonly plural: string
  readonly description: string
  readonly shortNames?: readonly string[]
  readonly isClusterScoped?: boolean
  /** The first is stored. Default: v1. */
  readonly versions?: readonly string[]
  /** JSON paths by column name. An Age column is added. */
  readonly columns?: Readonly<Record<string, string>>
  readonly spec: Schema
  readonly status?: Schema
}

export function definitionOf(
  group: string,
  definition: Definition,
  category?: string,
  annotations?: JsonObject,
): JsonObject {
  const {
    kind,
    plural,
    description,
    shortNames,
    isClusterScoped,
    versions = ['v1'],
    columns = {},
    spec,
    status,
  } = definition
  const fields = {
    apiVersion: text(),
    kind: text(),
    metadata: { type: 'object' },
    'spec!': spec,
    ...(status && { status }),
  }
  const additionalPrinterColumns = [
    ...Object.entries(columns).map(([name, jsonPath]) => ({ name, jsonPath, type: 'string' })),
    { name: 'Age', jsonPath: '.metadata.creationTimestamp', type: 'date' },
  ]
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}`, annotations },
    spec: {
      group,
      scope: isClusterScoped ? 'Cluster' : 'Namespaced',
      names: {
        kind,
        listKind: `${kind}List`,
        plural,
        singular: kind.toLowerCase(),
        shortNames,
        categories: category && [category],
      },
      versions: versions.map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        additionalPrinterColumns,
        schema: { openAPIV3Schema: struct(description, fields) },
        subresources: status && { status: {} },
      })),
    },
  }
}

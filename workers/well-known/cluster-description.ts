// A ClusterDescription says what the user's own cluster has, and which findings are accepted. One JSON Schema validates it here
// and completes it in the editor.
import { isObject, type JsonObject, stringAt } from '../apimachinery/json-value.ts'
import { clusterDescriptionSchema, type Schema } from './cluster-description-schema.js'
import { type FieldProblem, mismatch, unknownFields } from './image-description.ts'

export type NodePool = {
  readonly name: string
  readonly count?: number
  readonly cpus?: number
  readonly memory?: string
  readonly zones?: readonly string[]
  readonly labels?: Readonly<Record<string, string>>
  readonly taints?: readonly string[]
  readonly resources?: Readonly<Record<string, number | string>>
}

export type ListedObject = {
  readonly name: string
  readonly namespace?: string
  readonly keys?: readonly string[]
  /** This and `default` are for a StorageClass. */
  readonly type?: 'disk' | 'shared' | 'local'
  readonly default?: boolean
}
export type Acceptance = { readonly cause: string; readonly object?: string; readonly reason: string }

/** The field that lists the objects of each kind. */
export const fieldsByKind = {
  Namespace: 'namespaces',
  StorageClass: 'storageClasses',
  IngressClass: 'ingressClasses',
  GatewayClass: 'gatewayClasses',
  PriorityClass: 'priorityClasses',
  RuntimeClass: 'runtimeClasses',
  CustomResourceDefinition: 'customResources',
  Secret: 'secrets',
  ConfigMap: 'configMaps',
  ServiceAccount: 'serviceAccounts',
  PersistentVolumeClaim: 'claims',
  Service: 'services',
  Gateway: 'gateways',
} as const

export type ListField = (typeof fieldsByKind)[keyof typeof fieldsByKind] | 'hosts' | 'features'

export type ClusterDescription = { readonly [Field in ListField]?: readonly (string | ListedObject)[] } & {
  readonly nodePools?: readonly NodePool[]
  readonly accept?: readonly Acceptance[]
}

export const defaultPoolSize = 3
export const maxPoolNodes = 200

export function isClusterDescription(document: JsonObject): boolean {
  return document['kind'] === 'ClusterDescription' && !stringAt(document, 'apiVersion').includes('.')
}

/** In MiB. `memory` matches the schema's pattern. */
export function poolMemoryMiB({ memory = '16Gi' }: NodePool): number {
  return Math.round(Number.parseFloat(memory) * (memory.endsWith('Gi') ? 1024 : 1))
}

/** Without problems, the document is a {@link ClusterDescription}. */
export function clusterDescriptionProblems(document: JsonObject): FieldProblem[] {
  const problems = validate(document, clusterDescriptionSchema, '')
  if (problems.length > 0) return problems
  const { nodePools = [] } = document as ClusterDescription
  for (const [index, pool] of nodePools.entries())
    if (poolMemoryMiB(pool) < 512 || poolMemoryMiB(pool) > 2 ** 20)
      problems.push(mismatch(`nodePools[${index}].memory`, 'from 512Mi to 1024Gi', pool.memory))
  const nodes = nodePools.reduce((sum, { count = defaultPoolSize }) => sum + count, 0)
  return nodes > maxPoolNodes ? [mismatch('nodePools', `at most ${maxPoolNodes} nodes in all`, nodes)] : problems
}

function validate(value: unknown, schema: Schema, field: string): FieldProblem[] {
  const { items, properties = {}, additionalProperties, propertyNames, required = [] } = schema
  if (!matches(value, schema)) return [mismatch(field, schema.enum?.join(' or ') ?? schema.title ?? 'a mapping', value)]
  if (Array.isArray(value) && items) return value.flatMap((item, index) => validate(item, items, `${field}[${index}]`))
  if (!isObject(value)) return []
  const prefix = field && `${field}.`
  const problems = additionalProperties === false ? unknownFields(value, prefix, Object.keys(properties)) : []
  for (const key of new Set([...required, ...Object.keys(value)])) {
    const child = Object.hasOwn(properties, key) ? properties[key] : additionalProperties
    if (propertyNames) problems.push(...validate(key, propertyNames, field))
    if (child) problems.push(...validate(value[key], child, prefix + key))
  }
  return problems
}

function matches(
  value: unknown,
  { type, pattern = '', minimum = 0, maximum = Number.MAX_VALUE, enum: choices }: Schema,
): boolean {
  if (choices) return choices.some((choice) => choice === value)
  const types = [type].flat()
  if (typeof value === 'string') return types.includes('string') && new RegExp(pattern).test(value)
  if (typeof value === 'number')
    return types.includes('integer') && Number.isInteger(value) && value >= minimum && value <= maximum
  return Array.isArray(value) ? types.includes('array') : isObject(value) && types.includes('object')
}

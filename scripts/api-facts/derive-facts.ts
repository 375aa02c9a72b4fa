// Derives OpenAPI schemas, without descriptions, and the layout of structs from Go types. Like kube-openapi's openapi-gen,
// but without x-kubernetes-unions, which nothing here reads.
import type { GoField, GoPackage, GoType } from './go-package.ts'

type Schema = Record<string, unknown>
type PackageReader = (path: string) => GoPackage

const primitives: Readonly<Record<string, Schema>> = {
  string: { type: 'string' },
  bool: { type: 'boolean' },
  int: { type: 'integer', format: 'int32' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  float64: { type: 'number', format: 'double' },
  '[]byte': { type: 'string', format: 'byte' },
}
const zeroValues: Readonly<Record<string, unknown>> = { string: '', boolean: false, integer: 0, number: 0 }

/** Structs that marshal themselves, so that their fields say nothing about their JSON. */
const customSchemas: Readonly<Record<string, Schema>> = {
  'api.resource.Quantity': { oneOf: [{ type: 'string' }, { type: 'number' }] },
  'util.intstr.IntOrString': { format: 'int-or-string', oneOf: [{ type: 'integer' }, { type: 'string' }] },
  'pkg.runtime.RawExtension': { type: 'object' },
  'meta.v1.FieldsV1': { type: 'object' },
  'meta.v1.Time': { type: 'string', format: 'date-time' },
  'meta.v1.MicroTime': { type: 'string', format: 'date-time' },
  'apiextensions.v1.JSON': {},
  'apiextensions.v1.JSONSchemaPropsOrArray': {},
  'apiextensions.v1.JSONSchemaPropsOrBool': {},
  'apiextensions.v1.JSONSchemaPropsOrStringArray': {},
}

/** `apps.v1.Deployment` */
const shortName = ({ path, name }: GoType): string => [...path.split('/').slice(-2), name].join('.')
/** `io.k8s.api.apps.v1.Deployment` */
const definitionName = ({ path, name }: GoType): string => ['io.k8s', ...path.split('/').slice(1), name].join('.')

/** Collects the facts about the types that are added, and about all that they refer to. Absent keywords are undefined. */
export class Facts {
  readonly definitions: Record<string, Schema> = {}
  /** Each struct's fields in order, as [Go name, Go type, JSON name, ...options]. */
  readonly structs: Record<string, string[][]> = {}
  /** The underlying type of each named type in an API group, except collections of the group's structs. */
  readonly named: Record<string, string> = {}
  readonly #read: PackageReader

  constructor(read: PackageReader) {
    this.#read = read
  }

  /** Returns the struct's definition. */
  add(type: GoType): Schema {
    const known = this.definitions[definitionName(type)]
    if (known) return known
    const custom = customSchemas[shortName(type)]
    // Registered first, because types refer to themselves.
    const definition: Schema = { ...custom }
    this.definitions[definitionName(type)] = definition
    if (custom) return definition
    const fields = this.#flatten(type)
    const required = fields.filter(({ field }) => isRequired(field)).map(({ field }) => jsonTag(field).name)
    const properties = fields.map(({ field, owner }) => [jsonTag(field).name, this.#property(field, owner)])
    return Object.assign(definition, {
      type: 'object',
      properties: properties.length > 0 ? Object.fromEntries(properties) : undefined,
      required: required.length > 0 ? required : undefined,
      'x-kubernetes-map-type': type.markers['structType']?.[0],
    })
  }

  constant(path: string, name: string): string {
    const value = this.#read(path).constants.get(name)?.value
    if (value === undefined) throw new Error(`${path} has no string constant ${name}`)
    return typeof value === 'string' ? value : this.constant(value.path, value.name)
  }

  /** The fields, with those of embedded structs in their place. */
  #flatten(owner: GoType): { field: GoField; owner: GoType }[] {
    this.structs[shortName(owner)] = owner.fields.map((field) => {
      const { name, options } = jsonTag(field)
      return [field.name, field.type, name, ...options]
    })
    return owner.fields.flatMap((field) =>
      jsonTag(field).name === '' ? this.#flatten(this.#resolve(field.type, owner)) : [{ field, owner }],
    )
  }

  #property(field: GoField, owner: GoType): Schema {
    const { markers, tags } = field
    const schema = this.#schema(field.type, owner)
    return {
      ...schema,
      default: this.#default(field, schema, owner),
      'x-kubernetes-list-type': markers['listType']?.[0],
      'x-kubernetes-list-map-keys': markers['listMapKey'],
      'x-kubernetes-map-type': (markers['mapType'] ?? markers['structType'])?.[0],
      'x-kubernetes-patch-strategy': tags['patchStrategy'],
      'x-kubernetes-patch-merge-key': tags['patchMergeKey'],
    }
  }

  /** The declared default, or else the zero value if Go writes it. */
  #default(field: GoField, schema: Schema, owner: GoType): unknown {
    const declared = field.markers['default']?.[0]
    if (declared !== undefined) {
      const name = /^ref\((.*)\)$/.exec(declared)?.[1]
      return name === undefined ? JSON.parse(declared) : this.constant(owner.path, name)
    }
    if (/^(\*|\[\])/.test(field.type)) return undefined
    if (schema['$ref']) return shortName(this.#resolve(field.type, owner)) in customSchemas ? undefined : {}
    return jsonTag(field).options.includes('omitempty') ? undefined : zeroValues[String(schema['type'])]
  }

  #schema(expression: string, owner: GoType): Schema {
    const primitive = primitives[expression]
    if (primitive) return primitive
    const [, prefix, element = ''] = /^(\*|\[\]|map\[.*?\])(.*)$/.exec(expression) ?? []
    if (prefix === '*') return this.#schema(element, owner)
    if (prefix === '[]') return { type: 'array', items: this.#schema(element, owner) }
    if (prefix) return { type: 'object', additionalProperties: this.#schema(element, owner) }
    const type = this.#resolve(expression, owner)
    if (type.underlying === 'struct') {
      this.add(type)
      return { $ref: `#/definitions/${definitionName(type)}` }
    }
    const holdsStructs = /\][A-Z]\w*$/.test(type.underlying)
    if (!type.isAlias && !holdsStructs && /\/v\d+$/.test(type.path)) this.named[shortName(type)] = type.underlying
    const schema = this.#schema(type.underlying, type)
    if (!type.markers['enum'] && !type.markers['k8s:enum']) return schema
    const constants = [...this.#read(type.path).constants].filter(([, one]) => one.type === type.name)
    return { ...schema, enum: [...new Set(constants.map(([name]) => this.constant(type.path, name)))].sort() }
  }

  #resolve(expression: string, owner: GoType): GoType {
    const [, alias, name = ''] = /^\*?(?:(\w+)\.)?(\w+)$/.exec(expression) ?? []
    const path = alias === undefined ? owner.path : owner.imports[alias]
    const type = path === undefined ? undefined : this.#read(path).types.get(name)
    if (!type) throw new Error(`${shortName(owner)}: unknown type ${expression}`)
    return type
  }
}

/** An embedded struct has no name: its tag is `,inline` up to Kubernetes 1.36, and empty after that. */
function jsonTag({ tags }: GoField): { name: string; options: string[] } {
  const [name = '', ...options] = (tags['json'] ?? '').split(',')
  return { name, options }
}

function isRequired(field: GoField): boolean {
  if (field.markers['required']) return true
  return !field.markers['optional'] && !jsonTag(field).options.includes('omitempty')
}

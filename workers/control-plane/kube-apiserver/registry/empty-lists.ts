// Tracks empty lists that are stored as null, so that the manager that sent them still owns them.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { typeSchema } from '#workers/apimachinery/schema.ts'
import type { Kind } from '#workers/apis/define-kind.ts'
import { openapi } from '#workers/apis/openapi.ts'
import { mediaTypes } from '../endpoints/media-types.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import type { Server } from '../server.ts'

type Plain = Readonly<Record<string, unknown>>
type Path = readonly string[]

const bodies = () => import('../endpoints/read-body.ts')

/**
 * The top-level fields in which the body has such lists, with the lists restored. Undefined if there are none, as
 * always with protobuf, which cannot represent an empty list.
 */
export function listsSentEmpty(
  server: Server,
  { schema }: Kind,
  { request }: RequestContext,
  object: KubeObject,
): Plain | undefined {
  const { body, headers } = request
  const nulls = listsWrittenAlways(schema).filter((path) => valueAt(object, path) === null)
  if (nulls.length === 0 || headers['content-type'] === mediaTypes.protobuf) return undefined
  const sent = typeof body === 'string' ? server.parts.need(bodies).readYamlText(body).value : body
  const empty = nulls.filter((path) => Array.isArray(valueAt(sent, path)))
  if (empty.length === 0) return undefined
  const owned = empty.reduce<Plain>(withEmptyList, object as unknown as Plain)
  return Object.fromEntries(empty.map(([name = '']) => [name, owned[name]]))
}

function valueAt(object: unknown, path: Path): unknown {
  return path.reduce((at, name) => (at as Plain | null | undefined)?.[name], object)
}

function withEmptyList(object: Plain, [name = '', ...rest]: Path): Plain {
  return { ...object, [name]: rest.length === 0 ? [] : withEmptyList(object[name] as Plain, rest) }
}

/** Deep enough for `spec.devices.requests`. */
const deepest = 3
const known = new Map<string, readonly Path[]>()

/** The paths of a type's lists that are serialized even when they are unset. */
function listsWrittenAlways(type: string): readonly Path[] {
  let paths = known.get(type)
  if (paths === undefined) known.set(type, (paths = listsIn(type, 1)))
  return paths
}

function listsIn(type: string, depth: number): readonly Path[] {
  const fields = [...(typeSchema(openapi, type)?.fields.values() ?? [])]
  return fields.flatMap((field): readonly Path[] => {
    if (field.container === 'list') return field.isAlwaysWritten ? [[field.name]] : []
    if (field.container !== 'one' || !field.isStruct || depth === deepest) return []
    return listsIn(field.type, depth + 1).map((path) => [field.name, ...path])
  })
}

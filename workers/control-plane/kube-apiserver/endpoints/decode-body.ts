// Decodes a request body into an object of its kind, checks for unknown fields and applies defaults. Like the decoding
// in apiserver/pkg/endpoints/handlers/create.go.
import { invalid } from '#workers/apimachinery/field-error.ts'
import { goJson } from '#workers/apimachinery/go-json.ts'
import { jsonTypeOf } from '#workers/apimachinery/json-type.ts'
import type { OwnerReference } from '#workers/apimachinery/meta-types.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { badRequestStatus, invalidStatus, unsupportedMediaTypeStatus } from '#workers/apimachinery/status-error.ts'
import { type Decoded, decode, strictDecodingError, unknownField } from '#workers/apis/decode.ts'
import { apiVersionOf, type Kind } from '#workers/apis/define-kind.ts'
import { kinds } from '#workers/apis/kinds.ts'
import { PendingEntry } from '../field-manager/pending-entry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'
import { mediaTypes } from './media-types.ts'
import type { Findings } from './read-body.ts'
import { type RequestContext, warnOf } from './request-context.ts'
import type { FieldValidation } from './write-options.ts'

const bodies = () => import('./read-body.ts')

/** Decodes the request's body, which is either text or an already parsed value. */
export function decodeBody(
  server: Server,
  kind: Kind,
  context: RequestContext,
  validation: FieldValidation,
): KubeObject {
  const { body, headers } = context.request
  const type = mediaTypeOfBody(headers, kind.custom !== undefined)
  if (typeof body !== 'string' && body !== undefined)
    return decodeObject(
      kind,
      mapping(kind, body, () => JSON.stringify(body)),
      context,
      validation,
    )
  const { readJson, readYaml } = server.parts.need(bodies)
  const text = body ?? ''
  const isYaml = type === mediaTypes.yaml
  const { value, findings } = isYaml ? readYaml(text, kind.kind) : readJson(text, kind.kind, kind.custom !== undefined)
  return decodeObject(
    kind,
    mapping(kind, value ?? {}, () => text),
    context,
    validation,
    undefined,
    findings,
  )
}

/** The media type of the body. Rejects an unsupported one with 415. */
export function mediaTypeOfBody(headers: RequestContext['request']['headers'], isCustom: boolean): string {
  const said = headers['content-type'] ?? mediaTypes.json
  if (said === mediaTypes.json) return said
  const type = said.split(';', 1)[0]?.trim().toLowerCase() || mediaTypes.json
  const types = Object.values(mediaTypes)
  if (types.includes(type) && (type !== mediaTypes.protobuf || !isCustom)) return type
  const message = `the body of the request was in an unknown format - accepted media types include: ${types.join(', ')}`
  return reject(unsupportedMediaTypeStatus(message))
}

/**
 * Decodes a value and applies defaults. Subtrees shared with `known`, an already decoded object, are not decoded again.
 */
export function decodeObject(
  kind: Kind,
  value: Readonly<Record<string, unknown>>,
  context: Pick<RequestContext, 'warnings'>,
  validation: FieldValidation,
  known?: KubeObject,
  findings?: Findings,
): KubeObject {
  if (kind.custom) checkCustomKind(kind, value, known !== undefined)
  else checkKind(kind, value)
  const decoded = decodeAs(kind, value, known)
  if ('error' in decoded) reject(badRequestStatus(cannotBeHandled(kind, kind.kind, decoded.error)))
  if (validation !== 'Ignore' && (decoded.unknownFields.length > 0 || findings)) {
    const unknownFields = known ? parentsFirst(decoded.unknownFields) : decoded.unknownFields
    const found = findings ? findings(unknownFields) : unknownFields.map(unknownField)
    if (validation === 'Strict' && found.length > 0)
      reject(badRequestStatus(cannotBeHandled(kind, kind.kind, strictDecodingError(found))))
    warnOf(context, found)
  }
  const object = decoded.value as KubeObject
  const isComplete = object.apiVersion !== undefined && object.kind !== undefined && object.metadata !== undefined
  const typed: KubeObject = isComplete
    ? object
    : { ...object, apiVersion: apiVersionOf(kind), kind: kind.kind, metadata: object.metadata ?? { name: '' } }
  const named = withEachOwnerOnce(typed, context)
  return kind.defaults(
    forgetsOwners(value) ? { ...named, metadata: { ...named.metadata, managedFields: [] } } : named,
    known,
  )
}

/** Like dedupOwnerReferencesAndAddWarning. */
function withEachOwnerOnce(object: KubeObject, context: Pick<RequestContext, 'warnings'>): KubeObject {
  const { ownerReferences = [] } = object.metadata
  if (ownerReferences.length < 2) return object
  const known = new Map<string, OwnerReference>()
  const twice = new Set<string>()
  for (const reference of ownerReferences) {
    const text = goJson(reference)
    if (known.has(text)) twice.add(reference.uid)
    else known.set(text, reference)
  }
  if (twice.size === 0) return object
  const advice =
    'API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests'
  const uids = `duplicate UID(s) observed: ${[...twice].join(', ')}`
  warnOf(context, [`.metadata.ownerReferences contains duplicate entries; ${advice}; ${uids}`])
  return { ...object, metadata: { ...object.metadata, ownerReferences: [...known.values()] } }
}

/** An explicitly empty `managedFields` list is significant, but the decoder drops it like any other empty list. */
function forgetsOwners({ metadata }: Readonly<Record<string, unknown>>): boolean {
  const owners = (metadata as Readonly<Record<string, unknown>> | null | undefined)?.['managedFields']
  return Array.isArray(owners) && owners.length === 0
}

function decodeAs(kind: Kind, value: Readonly<Record<string, unknown>>, known: KubeObject | undefined): Decoded {
  if (kind.custom) return kind.custom.decode(value)
  if (known) return decode(kind.schema, value, known)
  const metadata = value['metadata']
  if (typeof metadata !== 'object' || metadata === null || !('managedFields' in metadata))
    return decode(kind.schema, value)
  const { managedFields, ...rest } = metadata
  if (!isOfServer(managedFields)) return decode(kind.schema, value)
  const decoded = decode(kind.schema, { ...value, metadata: rest })
  if ('error' in decoded) return decoded
  const object = decoded.value as KubeObject
  return { ...decoded, value: { ...object, metadata: { ...object.metadata, managedFields } } }
}

/** Entries that came from this server need no decoding, and reading them would force their lazy field sets. */
function isOfServer(managedFields: unknown): boolean {
  return Array.isArray(managedFields) && managedFields.some((entry) => entry instanceof PendingEntry)
}

/** For a patched object, upstream reports the unknown fields of a map before those of its children. */
function parentsFirst(fields: readonly string[]): readonly string[] {
  const depth = (field: string) => field.split('.').length
  return [...fields].sort((a, b) => depth(a) - depth(b))
}

/** Rejects a body that is not an object, with the error of upstream's type detection. */
function mapping(kind: Kind, value: unknown, text: () => string): Readonly<Record<string, unknown>> {
  const error = typeMetaError(value)
  if (error !== undefined) unrecognized(kind, error, text())
  const fields = value as Readonly<Record<string, unknown>>
  if (kind.custom && !fields['kind']) unrecognized(kind, `Object 'Kind' is missing in '${text()}'`, text())
  return fields
}

/** The error of upstream's type detection, which reads only `apiVersion` and `kind`. Undefined if there is none. */
export function typeMetaError(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    const type =
      'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'
    return unreadable(`${jsonTypeOf(value)} into Go value of type ${type}`)
  }
  const fields = value as Readonly<Record<string, unknown>>
  const wrong = ['apiVersion', 'kind'].find(
    (name) => Object.hasOwn(fields, name) && typeof (fields[name] ?? '') !== 'string',
  )
  return wrong && unreadable(`${jsonTypeOf(fields[wrong])} into Go struct field .${wrong} of type string`)
}

function unreadable(mismatch: string): string {
  return `couldn't get version/kind; json parse error: json: cannot unmarshal ${mismatch}`
}

function unrecognized(kind: Kind, error: string, text: string): never {
  const shown = text.length > 30 ? `${text.slice(0, 30)} ...` : text
  const message = `the object provided is unrecognized (must be of type ${kind.kind}): ${error} (${shown})`
  return reject(badRequestStatus(message))
}

type NamedType = Pick<Kind, 'group' | 'version' | 'kind'>

/** Decodes the request body of a subresource. */
export function decodePart<T>(type: NamedType & Pick<Kind, 'schema'>, body: unknown): Partial<T> {
  if (typeof body === 'object' && body !== null) checkKind(type, body as Readonly<Record<string, unknown>>)
  const decoded = decode(type.schema, body)
  if ('error' in decoded) reject(badRequestStatus(cannotBeHandled(type, type.kind, decoded.error)))
  return decoded.value as Partial<T>
}

/** A custom resource must state the expected apiVersion and kind. Like schemaCoercingDecoder. */
function checkCustomKind(kind: Kind, fields: Readonly<Record<string, unknown>>, isPatched: boolean): void {
  const { apiVersion = '', kind: sentKind = '', metadata } = fields as Partial<KubeObject>
  const expected = apiVersionOf(kind)
  const mustBe = (field: string, value: string, wanted: string) => {
    const error = invalid(field, value, `must be ${wanted}`)
    reject(invalidStatus({ group: kind.group, kind: sentKind }, metadata?.name ?? '', [error]))
  }
  if (apiVersion !== expected && isPatched) mustBe('apiVersion', apiVersion, expected)
  if (apiVersion !== expected) {
    const message = `the API version in the data (${apiVersion}) does not match the expected API version (${expected})`
    reject(badRequestStatus(message))
  }
  if (sentKind !== kind.kind) mustBe('kind', sentKind, kind.kind)
}

/** The body may omit apiVersion and kind, but must not state different ones. */
export function checkKind(kind: NamedType, { apiVersion, kind: name }: Readonly<Record<string, unknown>>): void {
  const expected = apiVersionOf(kind)
  if (
    (apiVersion === undefined || apiVersion === '' || apiVersion === expected) &&
    (name === undefined || name === '' || name === kind.kind)
  )
    return
  const sentKind = typeof name === 'string' && name !== '' ? name : kind.kind
  const sentVersion = typeof apiVersion === 'string' && apiVersion !== '' ? apiVersion : expected
  const { group, version } = kind
  const isOther = kinds.some((one) => one.group === group && one.version === version && one.kind === sentKind)
  const reason =
    sentVersion === expected && isOther
      ? `converting (${kind.version}.${sentKind}) to (${kind.group === '' ? 'core' : kind.group.split('.')[0]}.${kind.kind}): unknown conversion`
      : `no kind "${sentKind}" is registered for version "${sentVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`
  const sentIn = sentVersion.slice(sentVersion.indexOf('/') + 1)
  reject(badRequestStatus(cannotBeHandled({ ...kind, version: sentIn }, sentKind, reason)))
}

function cannotBeHandled(kind: NamedType, sentKind: string, reason: string): string {
  return `${sentKind} in version ${JSON.stringify(kind.version)} cannot be handled as a ${kind.kind}: ${reason}`
}

// JSON patch, merge patch and strategic merge patch. A patch is applied to the object as it is at the time of the
// write, and applied again if the write conflicts. Like apiserver/pkg/endpoints/handlers/patch.go.
import { jsonTypeOf } from '#workers/apimachinery/json-type.ts'
import { applyMergePatch } from '#workers/apimachinery/merge-patch.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { PatchError } from '#workers/apimachinery/patch-error.ts'
import {
  badRequestStatus,
  internalErrorStatus,
  plainErrorStatus,
  rejectedRequestStatus,
  tooLargeRequestStatus,
  unsupportedMediaTypeStatus,
} from '#workers/apimachinery/status-error.ts'
import { applyStrategicMergePatch } from '#workers/apimachinery/strategic-merge-patch.ts'
import { strictDecodingError, unknownField } from '#workers/apis/decode.ts'
import type { Kind } from '#workers/apis/define-kind.ts'
import { openapi } from '#workers/apis/openapi.ts'
import type { Server } from '../server.ts'
import { reject, StatusError } from '../status-error.ts'
import { decodeObject } from './decode-body.ts'
import { type RequestContext, warnOf } from './request-context.ts'
import type { FieldValidation } from './write-options.ts'

const noStrategicMerge =
  'the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml'

/** Computes the patched object from the existing one. Throws a StatusError. */
export type Patcher = (existing: KubeObject) => KubeObject

type Plain = Readonly<Record<string, unknown>>

export function patcherOf(server: Server, kind: Kind, context: RequestContext, validation: FieldValidation): Patcher {
  const apply = patchOf(server, kind, context)
  const found = validation === 'Ignore' ? [] : findingsIn(server, context)
  return (existing) => {
    const patched = applied(apply, existing)
    if (patched === existing && found.length === 0) return existing
    if (typeof patched !== 'object' || patched === null || Array.isArray(patched))
      server.parts.need(rejections).rejectPatched(patched)
    return decodePatched(server, kind, patched as Plain, existing, context, validation, found)
  }
}

const strategicMerge = 'application/strategic-merge-patch+json'

/** The strict decoding errors in the patch itself. */
function findingsIn(server: Server, { request }: RequestContext): readonly string[] {
  const { body } = request
  const isJsonPatch = mediaTypeOf(request) === 'application/json-patch+json'
  const duplicates = typeof body === 'string' ? server.parts.need(findings).jsonFindings(body).duplicates : []
  const twice = duplicates.map((path) => `duplicate field ${JSON.stringify(path)}`)
  if (!isJsonPatch) return twice
  const operations = bodyOf(server, body, 'error decoding patch: ')
  const unknown = server.parts.need(rejections).unknownFields(operations)
  return [...unknown, ...twice].map((one) => `json patch ${one}`)
}

function mediaTypeOf({ headers }: RequestContext['request']): string {
  return (headers['content-type'] ?? '').split(';', 1)[0]?.trim() ?? ''
}

/** Custom resources have no patch strategies, so they do not support strategic merge patch. */
export function checkPatchType(kind: Pick<Kind, 'custom'>, { request }: RequestContext): void {
  if (kind.custom && mediaTypeOf(request) === strategicMerge) reject(unsupportedMediaTypeStatus(noStrategicMerge))
}

const jsonPatch = () => import('#workers/apimachinery/json-patch.ts')

/** Returns a function that applies the request's patch to a value of the type `schema`. */
export function patchOf(
  server: Server,
  kind: Pick<Kind, 'schema' | 'custom'>,
  context: RequestContext,
): (value: unknown) => unknown {
  const { request } = context
  const type = mediaTypeOf(request)
  const body = bodyOf(server, request.body, type === strategicMerge ? '' : 'error decoding patch: ')
  switch (type) {
    case 'application/json-patch+json': {
      const { applyJsonPatch, readJsonPatch } = server.parts.need(jsonPatch)
      const operations = reading(() => readJsonPatch(body ?? []))
      return (value) => applyJsonPatch(value, operations)
    }
    case 'application/merge-patch+json':
      if (body === null) reject(badRequestStatus('Invalid JSON Patch'))
      checkIsObject(body, 'error decoding patch: ')
      return (value) => applyMergePatch(value, body)
    case strategicMerge:
      checkPatchType(kind, context)
      if (body === null) return (value) => value
      checkIsObject(body, '')
      return (value) => applyStrategicMergePatch(value as Plain, withoutType(body), openapi, kind.schema)
    default:
      return reject({ ...unsupportedMediaTypeStatus('415: Unsupported Media Type'), details: {} })
  }
}

/** The URL determines the object's type, so a strategic merge patch's apiVersion and kind are ignored. */
function withoutType(patch: Plain): Plain {
  const isIgnored = ([key, value]: readonly [string, unknown]) =>
    (key === 'apiVersion' || key === 'kind') && (typeof value === 'string' || value === null)
  const entries = Object.entries(patch)
  return entries.some(isIgnored) ? Object.fromEntries(entries.filter((entry) => !isIgnored(entry))) : patch
}

function bodyOf(server: Server, body: unknown = '', prefix = ''): unknown {
  if (typeof body !== 'string') return body
  const { error } = server.parts.need(findings).jsonFindings(body)
  if (error !== undefined) reject(badRequestStatus(`${prefix}${error}`))
  return JSON.parse(body) as unknown
}

const findings = () => import('#workers/apimachinery/json-findings.ts')

function checkIsObject(body: unknown, prefix: string): asserts body is Plain {
  if (typeof body === 'object' && body !== null && !Array.isArray(body)) return
  const what = jsonTypeOf(body)
  reject(badRequestStatus(`${prefix}json: cannot unmarshal ${what} into Go value of type map[string]interface {}`))
}

function applied(apply: (value: unknown) => unknown, existing: KubeObject): unknown {
  return reading(() => apply(existing))
}

function reading<T>(run: () => T): T {
  try {
    return run()
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    if (error.kind === 'bad-request') reject(badRequestStatus(error.message))
    if (error.kind === 'too-large') reject(tooLargeRequestStatus(error.message))
    if (error.kind === 'unprocessable') reject(rejectedRequestStatus())
    return reject(plainErrorStatus(error.message))
  }
}

/** Decodes the result of a patch. An error quotes the whole object, or the patch if it is a strategic merge patch. */
function decodePatched(
  server: Server,
  kind: Kind,
  patched: Plain,
  existing: KubeObject,
  context: RequestContext,
  validation: FieldValidation,
  found: readonly string[],
): KubeObject {
  const fieldErrors = (unknown: readonly string[]) => [...found, ...unknown.map(unknownField)]
  if (!kind.custom && !patched['apiVersion'] && mediaTypeOf(context.request) !== strategicMerge) {
    const unknown = validation === 'Ignore' ? [] : fieldErrors(fieldsWithoutVersion(patched))
    if (validation === 'Strict') rejectPatch(server, kind, context, existing, patched, strictDecodingError(unknown))
    warnOf(context, unknown)
    return { apiVersion: '', kind: kind.kind, metadata: { name: '' } }
  }
  if (kind.custom && !patched['kind']) return rejectPatch(server, kind, context, existing, patched, undefined)
  if (kind.custom && !patched['apiVersion'])
    reject(internalErrorStatus("Object 'apiVersion' is missing in 'object has no apiVersion field'"))
  try {
    return decodeObject(kind, patched, context, validation, existing, fieldErrors)
  } catch (error) {
    if (!(error instanceof StatusError) || error.status.reason === 'Invalid') throw error
    // Drop a custom resource's `metadata:` prefix, which upstream reports only for objects that were sent whole.
    const reason = /cannot be handled as a [A-Za-z]+: (?:metadata: .*(?=json: ))?(.*)$/s.exec(error.message)?.[1]
    return rejectPatch(server, kind, context, existing, patched, reason ?? error.message)
  }
}

/** Without an apiVersion there is no schema, so every field is unknown, including the metadata. */
function fieldsWithoutVersion(patched: Plain): readonly string[] {
  const fields = Object.keys(patched).filter((name) => name !== 'apiVersion' && name !== 'kind')
  return fields.sort()
}

function rejectPatch(
  server: Server,
  kind: Kind,
  { request }: RequestContext,
  existing: KubeObject,
  patched: Plain,
  reason: string | undefined,
): never {
  const sent = mediaTypeOf(request) === strategicMerge ? bodyOf(server, request.body) : undefined
  return server.parts.need(rejections).rejectPatch(kind, sent, existing, patched, reason)
}

const rejections = () => import('./patch-rejections.ts')

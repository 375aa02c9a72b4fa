// Parses and validates the DeleteOptions of a request. Like ValidateDeleteOptions in
// apimachinery/pkg/apis/meta/v1/validation.
import type { FieldError } from '#workers/apimachinery/field-error.ts'
import { jsonFindings } from '#workers/apimachinery/json-findings.ts'
import type { DeleteOptions } from '#workers/apimachinery/meta-types.ts'
import { invalidStatus, plainErrorStatus } from '#workers/apimachinery/status-error.ts'
import { decode } from '#workers/apis/decode.ts'
import { reject } from '../status-error.ts'
import { mediaTypeOfBody, typeMetaError } from './decode-body.ts'
import { numberOf } from './list-options.ts'
import { mediaTypes } from './media-types.ts'
import { readYamlText } from './read-body.ts'
import type { RequestContext } from './request-context.ts'
import type { RequestInfo } from './request-info.ts'
import { dryRunErrors } from './write-options.ts'

/** Reads the options from the body, or from the query if there is no body. */
export function deleteOptionsOf({ info, request }: RequestContext): DeleteOptions {
  const value = bodyValue(request)
  return checkDeleteOptions(value === undefined || value === null ? optionsOfQuery(info.query) : decodeOptions(value))
}

export function checkDeleteOptions(options: DeleteOptions): DeleteOptions {
  const errors = deleteErrors(options)
  if (errors.length > 0) reject(invalidStatus({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors))
  return options
}

function optionsOfQuery(query: RequestInfo['query']): DeleteOptions {
  const seconds = query.get('gracePeriodSeconds')
  const propagationPolicy = query.get('propagationPolicy')
  const orphan = query.get('orphanDependents')
  const dryRun = query.get('dryRun')
  return {
    ...(seconds === undefined ? {} : { gracePeriodSeconds: numberOf(seconds) }),
    ...(propagationPolicy === undefined ? {} : { propagationPolicy }),
    ...(orphan === undefined ? {} : { orphanDependents: !/^(?:0|false)$/i.test(orphan) }),
    ...(dryRun === undefined ? {} : { dryRun: [dryRun] }),
  }
}

function bodyValue({ body, headers }: RequestContext['request']): unknown {
  if (body === undefined || body === null || body === '') return undefined
  const type = mediaTypeOfBody(headers, false)
  if (typeof body !== 'string') return body
  if (type === mediaTypes.yaml) return readYamlText(body).value
  const { error } = jsonFindings(body)
  return error === undefined ? JSON.parse(body) : fail(`couldn't get version/kind; json parse error: ${error}`)
}

/**
 * DeleteOptions are accepted in any API version, but no other kind is. Decoding errors are reported as server errors.
 */
export function decodeOptions(value: unknown): DeleteOptions {
  const error = typeMetaError(value)
  if (error !== undefined) fail(error)
  const { apiVersion = 'meta.k8s.io/v1', kind } = value as { readonly apiVersion?: string; readonly kind?: string }
  if (apiVersion.split('/').length > 2) fail(`unexpected GroupVersion string: ${apiVersion}`)
  if (kind && kind !== 'DeleteOptions') {
    const scheme = 'pkg/apis/meta/internalversion/scheme/register.go:27'
    fail(`no kind "${kind}" is registered for version "${apiVersion}" in scheme "${scheme}"`)
  }
  const decoded = decode('meta.v1.DeleteOptions', value)
  return 'error' in decoded ? fail(decoded.error) : (decoded.value as DeleteOptions)
}

function fail(message: string): never {
  return reject(plainErrorStatus(message))
}

const policies = ['Foreground', 'Background', 'Orphan']

function deleteErrors({ propagationPolicy, orphanDependents, dryRun }: DeleteOptions): FieldError[] {
  const errors: FieldError[] = []
  if (propagationPolicy !== undefined && orphanDependents !== undefined)
    errors.push({
      type: 'FieldValueInvalid',
      field: 'propagationPolicy',
      body: `Invalid value: ${JSON.stringify(propagationPolicy)}: orphanDependents and deletionPropagation cannot be both set`,
    })
  if (propagationPolicy !== undefined && !policies.includes(propagationPolicy)) {
    // Upstream lists these values in its own order.
    const body = `Unsupported value: ${JSON.stringify(propagationPolicy)}: supported values: "Foreground", "Background", "Orphan", "nil"`
    errors.push({ type: 'FieldValueNotSupported', field: 'propagationPolicy', body })
  }
  return [...errors, ...dryRunErrors(dryRun ?? [])]
}

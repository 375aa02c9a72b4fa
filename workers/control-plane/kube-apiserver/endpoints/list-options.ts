// Parses and validates the query parameters of a list or watch. Like
// apimachinery/pkg/apis/meta/internalversion/validation.
import { type FieldError, forbidden, notSupported } from '#workers/apimachinery/field-error.ts'
import { badRequestStatus, invalidStatus, plainErrorStatus } from '#workers/apimachinery/status-error.ts'
import { reject } from '../status-error.ts'
import { isTrue, type RequestInfo } from './request-info.ts'

export type ListOptions = {
  /** 0 means no limit. */
  readonly limit: number
  readonly continue: string
  /** Undefined means the most recent version. */
  readonly resourceVersion: number | undefined
  readonly match: 'Exact' | 'NotOlderThan' | ''
  readonly bookmarks: boolean
  readonly sendInitialEvents: boolean | undefined
  readonly timeoutSeconds: number
}

export function listOptionsOf({ query }: RequestInfo, isWatch: boolean): ListOptions {
  const text = (name: string) => query.get(name) ?? ''
  const sendInitialEvents = query.has('sendInitialEvents') ? isTrue(query.get('sendInitialEvents')) : undefined
  const errors = isWatch
    ? watchErrors(text('resourceVersionMatch'), text('continue'), sendInitialEvents)
    : listErrors(text('resourceVersion'), text('resourceVersionMatch'), text('continue'), sendInitialEvents)
  if (errors.length > 0) reject(invalidStatus({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors))
  if (!isWatch && text('continue') !== '' && !['', '0'].includes(text('resourceVersion')))
    reject(badRequestStatus('specifying resource version is not allowed when using continue'))
  // A list at resourceVersion 0 is served whole from the cache, and ignores the limit. Like computeListLimit.
  const isWhole = text('resourceVersion') === '0' && text('continue') === ''
  const limit = Math.max(0, numberOf(query.get('limit')))
  return {
    limit: isWhole ? 0 : limit,
    continue: text('continue'),
    resourceVersion: resourceVersionOf(text('resourceVersion'), isWatch),
    match: text('resourceVersionMatch') as ListOptions['match'],
    bookmarks: isTrue(query.get('allowWatchBookmarks')),
    // A watch with an unset or 0 resourceVersion starts with the existing objects. Like SetListOptionsDefaults.
    sendInitialEvents: sendInitialEvents ?? (isWatch && isLegacyStart(text('resourceVersion')) ? true : undefined),
    timeoutSeconds: numberOf(query.get('timeoutSeconds')),
  }
}

function isLegacyStart(version: string): boolean {
  return version === '' || version === '0'
}

/** Go's parse error for a resourceVersion that is not a number, or undefined if it is one. */
export function versionError(text: string): string | undefined {
  return /^\d{1,15}$/.test(text) ? undefined : `strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`
}

/** Returns undefined if it is unset. An invalid version is a 400 for a list, but a server error for a get or watch. */
export function resourceVersionOf(text: string, isPlainError: boolean): number | undefined {
  if (text === '') return undefined
  const wrong = versionError(text)
  if (wrong === undefined) return Number(text)
  const message = `resourceVersion: Invalid value: ${JSON.stringify(text)}: ${wrong}`
  return reject(isPlainError ? plainErrorStatus(message) : badRequestStatus(`invalid resource version: ${message}`))
}

const matchField = 'resourceVersionMatch'

function listErrors(version: string, match: string, token: string, initial: boolean | undefined): FieldError[] {
  const errors: FieldError[] = []
  if (match !== '') {
    if (version === '')
      errors.push(forbidden(matchField, 'resourceVersionMatch is forbidden unless resourceVersion is provided'))
    if (token !== '') errors.push(forbidden(matchField, noMatchWithToken))
    if (match !== 'Exact' && match !== 'NotOlderThan')
      errors.push(notSupported(matchField, match, ['Exact', 'NotOlderThan', '']))
    if (match === 'Exact' && version === '0')
      errors.push(forbidden(matchField, 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'))
  }
  if (initial !== undefined) errors.push(forbidden('sendInitialEvents', 'sendInitialEvents is forbidden for list'))
  return errors
}

const noMatchWithToken = 'resourceVersionMatch is forbidden when continue is provided'

function watchErrors(match: string, token: string, initial: boolean | undefined): FieldError[] {
  const errors: FieldError[] = []
  if (initial !== undefined && match !== 'NotOlderThan')
    errors.push(forbidden(matchField, 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'))
  if (match === '') return errors
  if (initial === undefined)
    errors.push(
      forbidden(matchField, 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'),
    )
  if (match !== 'NotOlderThan') errors.push(notSupported(matchField, match, ['NotOlderThan']))
  if (token !== '') errors.push(forbidden(matchField, noMatchWithToken))
  return errors
}

export function numberOf(text: string | undefined): number {
  if (text === undefined) return 0
  if (/^[-+]?\d{1,18}$/.test(text)) return Number(text)
  return reject(badRequestStatus(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`))
}

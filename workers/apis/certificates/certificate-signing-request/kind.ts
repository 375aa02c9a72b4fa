import { humanDuration } from '#workers/apimachinery/duration.ts'
import { ageColumn, nameColumn } from '../../columns.ts'
import { defineImplementation } from '../../lazy-kind.ts'
import { keepSpec, keepStatus } from '../../strategy.ts'
import type { CertificateSigningRequest, CertificateSigningRequestCondition } from '../types.ts'
import { certificatesCertificateSigningRequestTypes } from './types-table.ts'
import { validateRequest, validateRequestUpdate } from './validation.ts'

type Request = CertificateSigningRequest

export const implementation = defineImplementation<Request>({
  types: certificatesCertificateSigningRequestTypes,
  defaults: (request) => request,
  strategy: {
    prepareForCreate: (request) => ({ ...request, status: {} }),
    // The spec, including the requester, is immutable.
    prepareForUpdate: (request, old) => keepStatus(keepSpec(request, old), old),
    withRequester: (request, { name, uid, groups, extra }) => {
      const { uid: _uid, extra: _extra, ...spec } = request.spec
      const extraFields = Object.keys(extra).length === 0 ? {} : { extra }
      return { ...request, spec: { ...spec, username: name, ...(uid ? { uid } : {}), groups, ...extraFields } }
    },
    validate: validateRequest,
    validateUpdate: (request, old) => validateRequestUpdate(request, old, 'nothing'),
  },
  status: {
    strategy: {
      prepareForUpdate: (request, old, now) => withTimes(keepVerdict(keepSpec(request, old), old), old, now()),
      validate: () => [],
      validateUpdate: (request, old) => validateRequestUpdate(request, old, 'certificate'),
    },
  },
  approval: {
    strategy: {
      prepareForUpdate: (request, old, now) => {
        const certificate = old.status?.certificate
        const { certificate: _sent, ...status } = request.status ?? {}
        const kept = { ...status, ...(certificate === undefined ? {} : { certificate }) }
        return withTimes({ ...keepSpec(request, old), status: kept }, old, now())
      },
      validate: () => [],
      validateUpdate: (request, old) => validateRequestUpdate(request, old, 'approval'),
    },
  },
  columns: [
    nameColumn,
    ageColumn,
    { name: 'SignerName', type: 'string', cell: ({ spec }) => spec.signerName || '<none>' },
    { name: 'Requestor', type: 'string', cell: ({ spec }) => spec.username ?? '' },
    {
      name: 'RequestedDuration',
      type: 'string',
      cell: ({ spec: { expirationSeconds: seconds } }) =>
        seconds === undefined ? '<none>' : humanDuration(seconds * 1000),
    },
    { name: 'Condition', type: 'string', cell: conditionCell },
  ],
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec?.signerName ?? '' }),
})

/** The Condition column. Denied takes precedence over Approved, and Failed or Issued may follow. */
function conditionCell({ status }: Request): string {
  const has = (type: string) => status?.conditions?.some((condition) => condition.type === type)
  const verdict = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending'
  return `${verdict}${has('Failed') ? ',Failed' : ''}${status?.certificate ? ',Issued' : ''}`
}

/** A status update preserves the Approved and Denied conditions, including their timestamps. Like preserveConditionInstances. */
function keepVerdict(request: Request, old: Request): Request {
  const conditions = request.status?.conditions
  if (conditions === undefined) return request
  const before = old.status?.conditions ?? []
  const kept = conditions.map((condition) => {
    const isVerdict = condition.type === 'Approved' || condition.type === 'Denied'
    return (isVerdict && before.find(({ type }) => type === condition.type)) || condition
  })
  return { ...request, status: { ...request.status, conditions: kept } }
}

/** Missing condition timestamps default to now. Like populateConditionTimestamps. */
function withTimes(request: Request, old: Request, now: string): Request {
  const conditions = request.status?.conditions
  if (conditions === undefined) return request
  const before = old.status?.conditions ?? []
  const timed = conditions.map((condition): CertificateSigningRequestCondition => {
    const known = before.find(({ type, status }) => type === condition.type && status === condition.status)
    return {
      ...condition,
      lastUpdateTime: condition.lastUpdateTime || now,
      lastTransitionTime: condition.lastTransitionTime || known?.lastTransitionTime || now,
    }
  })
  return { ...request, status: { ...request.status, conditions: timed } }
}

// The details of one message, read from the trace on demand: its payload, sender, authorization, result and duration.

import { stringify } from 'yaml'
import { decodeBase64 } from '#workers/apimachinery/base64.ts'
import { isObject } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { allowedBy } from '#workers/cluster/allowed-by.ts'
import type { Inspection } from '#workers/contract/inspection.ts'
import { unifiedHunks } from '#workers/lib/diff.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { subjectOfIdentity } from '#workers/lib/x509/identity.ts'
import type { KubeApiRequest, KubeApiResponse } from '#workers/protocols/kube-api.ts'
import type { MessageRecord, TraceRecord } from '#workers/simulation/trace.ts'
import { labelOf } from '../../projection/message-view.ts'
import type { Projector } from '../../projection/projector.ts'
import { parseRequestPath } from '../../request-path.ts'
import { isApplyRequest } from '../../views/apply/apply-request.ts'
import { addedFields } from './added-fields.ts'

type Message = TraceRecord & MessageRecord
type Write = Extract<TraceRecord, { type: 'write' }> & { readonly id: number }
type Opened = Extract<Inspection, { type: 'message' }>

/** Longer bodies, such as a list of a thousand pods, are truncated. */
const maxBodyText = 20_000
/** How many records after a request are searched for its effects. */
const maxLookahead = 4000
const maxChainLength = 8

export function inspectMessage(
  id: number,
  records: Iterable<TraceRecord>,
  projector: Projector,
): Inspection | undefined {
  const record = projector.archive.find(id)
  if (record?.type !== 'message') return undefined
  const all = [...records]
  const parts = all.filter((one): one is Message => one.type === 'message' && one.exchange === record.exchange)
  const request = parts.find(({ part }) => part === 'request') ?? (record.part === 'request' ? record : undefined)
  // For a stream, show the selected message. For a unary call, show its response.
  const response = record.part === 'request' ? parts.find(({ part }) => part !== 'request') : record
  const isApi = record.protocol === 'kube-api' && request !== undefined
  return {
    type: 'message',
    line: projector.line(record),
    protocol: record.protocol,
    part: record.part,
    title: labelOf(record),
    request: bodyText(isApi ? (request.payload as KubeApiRequest).body : request?.payload),
    response: bodyText(
      isApi && response?.part === 'response' ? (response.payload as KubeApiResponse).body : response?.payload,
    ),
    from: projector.names.of(record.from),
    to: projector.names.of(record.to),
    addresses: `${record.from.address} → ${record.to.address}`,
    latencyMs: record.arrivesAtMs - record.sentAtMs,
    ...(request && response?.part === 'response' ? { respondedAfterMs: response.arrivesAtMs - request.sentAtMs } : {}),
    ...(isApi ? { api: apiPart(request, response, all, projector) } : {}),
  }
}

function apiPart(
  request: Message,
  reply: Message | undefined,
  all: readonly TraceRecord[],
  projector: Projector,
): NonNullable<Opened['api']> {
  const { method, path, headers, body } = request.payload as KubeApiRequest
  const user = userOf(headers)
  const objects = [...projector.objects.values()].map(({ object }) => object)
  const asked = parseRequestPath({ method, path })
  const attributes = { ...asked, user: { ...user, extra: {} }, path: path.split('?')[0] ?? '', fieldSelector: '' }
  const verb = asked.isResource ? asked.verb : method.toLowerCase()
  const response = reply?.part === 'response' ? (reply.payload as KubeApiResponse) : undefined
  const status = response?.status ?? 0
  const write = status > 0 && status < 400 && method !== 'GET' ? writeOf(request, all) : undefined
  const before = write && objectBefore(write, all)
  const stored = write?.object as KubeObject | undefined
  const kind = projector.kinds.withPlural(asked.resource)?.kind ?? ''
  const isApply = method === 'PATCH' && isApplyRequest(request.payload as KubeApiRequest)
  return {
    method,
    path,
    status,
    headers: headersThatMatter(headers),
    user,
    allowedBy: describeRule(allowedBy({ ...attributes, verb }, objects), status),
    revision: write?.resourceVersion ?? revisionIn(reply),
    diff: before && stored ? unifiedHunks(toYaml(bare(before)), toYaml(bare(stored))).slice(0, maxBodyText) : '',
    added:
      method === 'POST' && stored && isObject(body) && body['kind'] === stored.kind ? addedFields(body, stored) : [],
    ...(isApply && kind !== '' && { applied: { kind, namespace: asked.namespace, name: asked.name } }),
  }
}

/** The write that the request caused. */
function writeOf(request: Message, all: readonly TraceRecord[]): Write | undefined {
  const start = all.findIndex(({ id }) => id >= request.id)
  const led = new Set([request.id])
  for (const record of all.slice(start, start + maxLookahead)) {
    if (!led.has(record.cause)) continue
    if (record.type === 'write') return record
    // Follow only etcd messages, which are all that lies between a request and its write. Later effects do not count.
    if (record.type === 'message' && record.protocol === 'etcd' && led.size < maxChainLength) led.add(record.id)
  }
  return undefined
}

function objectBefore(write: Write, all: readonly TraceRecord[]): KubeObject | undefined {
  if (write.verb !== 'modified') return undefined
  for (let i = all.length - 1; i >= 0; i--) {
    const record = all[i]
    if (record?.type === 'write' && record.id < write.id && record.ref.uid === write.ref.uid)
      return record.object as KubeObject
  }
  return undefined
}

/** A certificate's subject, or the account that a token names. */
function userOf(headers: Readonly<Record<string, string>>): {
  readonly name: string
  readonly groups: readonly string[]
} {
  const certificate = headers['x-client-cert']
  if (certificate !== undefined) {
    const { commonName, organizations } = readCertificate(certificate)?.subject ?? subjectOfIdentity(certificate)
    return { name: commonName, groups: [...organizations, 'system:authenticated'] }
  }
  const claims = /^Bearer +[^.]+\.([^.]+)/i.exec(headers['authorization'] ?? '')?.[1]
  const sub = claims === undefined ? undefined : subjectIn(claims)
  if (sub === undefined) return { name: 'system:anonymous', groups: ['system:unauthenticated'] }
  const namespace = sub.split(':')[2] ?? ''
  const groups = ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated']
  return { name: sub, groups }
}

function subjectIn(claims: string): string | undefined {
  try {
    const payload: unknown = JSON.parse(decodeBase64(claims.replaceAll('-', '+').replaceAll('_', '/')) ?? '')
    return isObject(payload) && typeof payload['sub'] === 'string' ? payload['sub'] : undefined
  } catch {
    return undefined
  }
}

const wanted = ['accept', 'content-type', 'user-agent', 'impersonate-user', 'if-match']

/** The relevant headers, with any token redacted. */
function headersThatMatter(headers: Readonly<Record<string, string>>): readonly (readonly [string, string])[] {
  const shown = wanted.flatMap((name): [string, string][] => (headers[name] ? [[name, headers[name]]] : []))
  if (headers['authorization'] === undefined) return shown
  return [...shown, ['authorization', headers['authorization'].replace(/^(\w+) .*/, '$1 …')]]
}

function describeRule(found: ReturnType<typeof allowedBy>, status: number): NonNullable<Opened['api']>['allowedBy'] {
  if (status === 401 || status === 403) return { type: 'nothing' }
  if (found.type !== 'rbac') return found
  const { verbs, apiGroups, resources, resourceNames, nonResourceURLs } = found.rule
  const rule = toYaml({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }, true)
  return { type: 'rbac', binding: found.binding, role: found.role, rule }
}

function revisionIn(response: Message | undefined): number {
  const body = (response?.payload as { body?: { metadata?: { resourceVersion?: string } } } | undefined)?.body
  return Number(body?.metadata?.resourceVersion ?? 0) || 0
}

/** Omits managedFields, which would fill pages. */
function bare(object: KubeObject): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata
  return { ...object, metadata }
}

function bodyText(payload: unknown): string {
  if (payload === undefined) return ''
  if (typeof payload === 'string') return payload.slice(0, maxBodyText)
  const text = toYaml(isObject(payload) && isObject(payload['metadata']) ? bare(payload as never) : payload)
  return text.length > maxBodyText ? `${text.slice(0, maxBodyText)}\n…` : text
}

function toYaml(value: unknown, isFlow = false): string {
  const options = { lineWidth: 0, aliasDuplicateObjects: false }
  return stringify(value, isFlow ? { ...options, collectionStyle: 'flow' } : { ...options, sortMapEntries: true })
}

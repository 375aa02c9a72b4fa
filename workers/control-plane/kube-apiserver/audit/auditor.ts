// Records the stages of each request as audit events. Like apiserver/pkg/endpoints/filters/audit.go.
import type { Status } from '#workers/apimachinery/meta-types.ts'
import { readFile } from '#workers/component-base/files.ts'
import { klog } from '#workers/component-base/klog.ts'
import { ConfigError, failConfig, withErrorPrefix } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import type { KubeApi } from '#workers/protocols/kube-api.ts'
import type { Host, ServerExchange } from '#workers/simulation/host.ts'
import type { User } from '../endpoints/request-context.ts'
import type { RequestInfo } from '../endpoints/request-info.ts'
import { openAuditLog } from './log-backend.ts'
import { type AuditRule, parsePolicy, ruleFor } from './policy.ts'

type Exchange = ServerExchange<KubeApi>
type Sink = { readonly host: Host; readonly rules: readonly AuditRule[]; readonly write: (line: string) => void }
export type Auditor = { begin(exchange: Exchange): AuditedRequest }

/** Undefined unless both a policy and a log path are set. */
export function createAuditor(host: Host, flags: Flags): Auditor | undefined {
  const path = flags.string('audit-policy-file')
  const rules = path === '' ? undefined : withErrorPrefix('loading audit policy file', () => loadPolicy(host, path))
  if (!rules || flags.string('audit-log-path') === '') {
    klog(
      host,
      'W',
      'audit.go:300',
      `No audit ${rules ? 'log path' : 'policy file'} provided, no events will be recorded for log backend`,
    )
    return undefined
  }
  const sink = { host, rules, write: openAuditLog(host, flags) }
  return { begin: (exchange) => new AuditedRequest(sink, exchange) }
}

function loadPolicy(host: Host, path: string): readonly AuditRule[] {
  const text = withErrorPrefix(`failed to read file path "${path}"`, () => readFile(host, path))
  try {
    return parsePolicy(text)
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return failConfig(`${error.message}: from file ${path}`)
  }
}

type Match = {
  readonly rule: AuditRule
  readonly info: RequestInfo
  readonly verb: string
  readonly id: string
  readonly time: string
}

class AuditedRequest {
  /** Handlers must use this exchange, so that the end of a stream is recorded. */
  readonly exchange: Exchange
  readonly #sink: Sink
  #match: Match | undefined
  #user: User | undefined
  #actingUser: User | undefined
  #decision: 'allow' | 'forbid' | undefined
  #response: { readonly code: number; readonly body: unknown } | undefined

  constructor(sink: Sink, exchange: Exchange) {
    this.#sink = sink
    this.exchange = observeEnd(exchange, () => this.#complete())
  }

  /** A paused request passes through the handler chain again; only the first call counts. */
  received(info: RequestInfo, user: User): void {
    if (this.#user) return
    this.#user = user
    this.#findRule(info)
    this.#log('RequestReceived')
  }

  authorizing(actingUser: User): void {
    this.#actingUser = actingUser
    this.#decision = 'forbid'
  }

  authorized(): void {
    this.#decision = 'allow'
  }

  responded(info: RequestInfo | undefined, code: number, body: unknown): void {
    this.#response = { code, body }
    if (!this.#user && info) {
      // A failed authentication has this one stage.
      this.#findRule(info)
      this.#complete('ResponseStarted')
    } else if (body === undefined) this.#log('ResponseStarted')
    else this.#complete()
  }

  #findRule(info: RequestInfo): void {
    const { host, rules } = this.#sink
    const verb = info.isResource ? info.verb : this.exchange.request.method.toLowerCase()
    const rule = ruleFor(rules, info, verb, this.#user)
    this.#match = rule && { rule, info, verb, id: host.random.uuid(), time: host.clock.microTimestamp() }
  }

  #complete(stage = 'ResponseComplete'): void {
    if (!this.#response) return
    this.#log(stage)
    this.#match = undefined
  }

  #log(stage: string): void {
    if (!this.#match || this.#match.rule.omitStages.includes(stage)) return
    const { rule, info, verb, id, time } = this.#match
    const { request, peer } = this.exchange
    const response = this.#response
    const hasBodies = response !== undefined && info.isResource && this.#decision === 'allow'
    const requestObject = hasBodies ? decoded(request.body) : undefined
    const event = {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: rule.level,
      auditID: id,
      stage,
      requestURI: request.path,
      verb,
      user: userInfo(this.#user) ?? {},
      impersonatedUser: 'impersonate-user' in request.headers ? userInfo(this.#actingUser) : undefined,
      sourceIPs: [peer.address],
      userAgent: request.headers['user-agent'],
      objectRef: info.isResource ? objectRef(info, requestObject) : undefined,
      responseStatus: response && responseStatus(response.code, response.body),
      requestObject: rule.level === 'Metadata' ? undefined : requestObject,
      responseObject: hasBodies && rule.level === 'RequestResponse' ? response.body : undefined,
      requestReceivedTimestamp: time,
      stageTimestamp: this.#sink.host.clock.microTimestamp(),
      annotations: this.#decision && { 'authorization.k8s.io/decision': this.#decision },
    }
    this.#sink.write(`${JSON.stringify(event, rule.omitManagedFields ? withoutManagedFields : undefined)}\n`)
  }
}

function withoutManagedFields(key: string, value: unknown): unknown {
  return key === 'managedFields' ? undefined : value
}

function userInfo(user: User | undefined): object | undefined {
  return (
    user && {
      username: user.name,
      uid: user.uid,
      groups: user.groups,
      extra: Object.keys(user.extra).length > 0 ? user.extra : undefined,
    }
  )
}

function objectRef(info: RequestInfo, body: unknown): object {
  const name = info.name || (body as { metadata?: { name?: string } } | undefined)?.metadata?.name
  const { resource, namespace, group: apiGroup, version: apiVersion, subresource } = info
  return Object.fromEntries(
    Object.entries({ resource, namespace, name, apiGroup, apiVersion, subresource }).filter(([, value]) => value),
  )
}

function responseStatus(code: number, body: unknown): object {
  const { status, message, reason, details } = (code >= 400 && body ? body : {}) as Status
  return { metadata: {}, status, message, reason, details, code }
}

function decoded(body: unknown): unknown {
  try {
    return typeof body === 'string' ? JSON.parse(body) : body
  } catch {
    return body
  }
}

function observeEnd(exchange: Exchange, onEnd: () => void): Exchange {
  return {
    request: exchange.request,
    peer: exchange.peer,
    local: exchange.local,
    get closed() {
      return exchange.closed
    },
    respond: (response) => exchange.respond(response),
    push: (event) => exchange.push(event),
    onResponded: (handler) => exchange.onResponded(handler),
    onUpload: (handler) => exchange.onUpload(handler),
    end: () => {
      onEnd()
      exchange.end()
    },
    onClose: (handler) =>
      exchange.onClose(() => {
        onEnd()
        handler()
      }),
  }
}

// The handler chain that every request passes through: request info, authentication, impersonation, authorization, and
// then the handler for its path. Like DefaultBuildHandlerChain in apiserver/pkg/server/config.go.
//
// No handler runs before the request is authorized, and a request gets at most one response. A stage that must wait
// throws `Pause` and is run again later, so it has to be safe to repeat.

import { internalErrorStatus, methodNotAllowedStatus, pathNotFoundStatus } from '#workers/apimachinery/status-error.ts'
import { apiVersionOf } from '#workers/apis/define-kind.ts'
import { acceptHandshake } from '#workers/component-base/handshake.ts'
import type { KubeApi, KubeApiRequest, KubeApiResponse } from '#workers/protocols/kube-api.ts'
import type { ServerExchange } from '#workers/simulation/host.ts'
import { Pause } from '../admission/admission.ts'
import { actingUser, authenticate } from '../authentication/authentication.ts'
import { authorize } from '../authorization/authorization.ts'
import { serveHealth } from '../health.ts'
import type { Server } from '../server.ts'
import { StatusError } from '../status-error.ts'
import { serveDiscovery } from './discovery.ts'
import { mediaTypes, takesJson } from './media-types.ts'
import { type RequestContext, responseWarnings } from './request-context.ts'
import { isServedMethod, type RequestInfo, requestInfo } from './request-info.ts'
import { serveResource } from './resource-handlers.ts'
import { stepReporter } from './step-reporter.ts'

const loadOpenapi = () => import('../openapi/serve-openapi.ts')

const loadPaths = () => import('./serve-paths.ts')

export function handle(server: Server, securePort: number, connection: ServerExchange<KubeApi>): void {
  if (!acceptHandshake(server.host, connection, server.credentials.serving)) return
  const audit = server.auditor?.begin(connection)
  const exchange = audit?.exchange ?? connection
  const { request } = exchange
  const isRead = request.method === 'GET'
  server.countRequest(isRead)
  const { clock } = server.host
  const startedMs = clock.nowMs()
  let info: RequestInfo | undefined
  const warnings: string[] = []
  const report = stepReporter(server.host, request)
  let hasResponded = false
  const respond = (status: number, body: unknown, headers?: Readonly<Record<string, string>>) => {
    if (hasResponded) return
    hasResponded = true
    server.countResponse(isRead, info, status, clock.nowMs() - startedMs)
    audit?.responded(info, status, body)
    report?.({ type: 'responded', status, body })
    const { accept } = request.headers
    const responseHeaders = headersOf(headers, warnings)
    if (takesJson(accept)) exchange.respond({ status, headers: responseHeaders, body })
    else encode(server, request, { status, headers: responseHeaders, body }, (response) => exchange.respond(response))
  }
  const fail = (error: unknown) => {
    const status = statusOf(server, error)
    respond(
      status.code ?? 500,
      status,
      status.details?.retryAfterSeconds ? { 'retry-after': String(status.details.retryAfterSeconds) } : {},
    )
  }
  const proceed = () => {
    try {
      info = requestInfo(request)
      const caller = authenticate(server, request)
      audit?.received(info, caller)
      report?.({ type: 'authenticated', caller })
      const user = actingUser(server, caller, request)
      audit?.authorizing(user)
      report?.({ type: 'authorizing', user })
      authorize(server, user, info, request.method)
      audit?.authorized()
      report?.({ type: 'authorized' })
      serve(server, securePort, {
        request: readable(server, request, info),
        info,
        user,
        warnings,
        exchange,
        report,
        respond,
        fail,
      })
    } catch (error) {
      if (error instanceof Pause) error.until(proceed)
      else fail(error)
    }
  }
  proceed()
}

const bodies = () => import('./read-body.ts')
const negotiation = () => import('./negotiation.ts')
const yamlPrinter = () => import('#workers/apimachinery/yaml-printer.ts')

/**
 * Encodes a response in the client's preferred media type. Like responsewriters.WriteObjectNegotiated. Protobuf, like
 * JSON, is only named in the content type, and the body is passed as a value.
 */
function encode(
  server: Server,
  { headers: { accept }, path }: KubeApiRequest,
  response: KubeApiResponse,
  done: (response: KubeApiResponse) => void,
): void {
  const { headers, status, body } = response
  if (headers['content-type'] !== mediaTypes.json || path.startsWith('/version')) return done(response)
  server.parts.use(negotiation, ({ acceptedEncoding }) => {
    const encoding = acceptedEncoding(accept, isCustom(server, body))
    if (encoding === undefined || encoding === 'json') return done(response)
    const type = body === undefined && status === 200 ? `${mediaTypes[encoding]};stream=watch` : mediaTypes[encoding]
    const encoded = { ...response, headers: { ...headers, 'content-type': type } }
    if (encoding === 'protobuf') return done(encoded)
    server.parts.use(yamlPrinter, ({ printYaml }) => done({ ...encoded, body: printYaml(body) }))
  })
}

function isCustom({ kinds }: Server, body: unknown): boolean {
  const apiVersion = typeof body === 'object' && body !== null && 'apiVersion' in body ? body.apiVersion : undefined
  return kinds.some((kind) => kind.custom !== undefined && apiVersionOf(kind) === apiVersion)
}

const withValues = new Set(['binding', 'bindings', 'eviction', 'token'])

/**
 * Simulated clients send values, and external ones send text. This parses the text of options and small requests.
 * Handlers that store an object parse it themselves, to detect duplicate fields.
 */
function readable(server: Server, request: KubeApiRequest, { resource, subresource }: RequestInfo): KubeApiRequest {
  const { body, method } = request
  if (
    typeof body !== 'string' ||
    method === 'PATCH' ||
    !(method === 'DELETE' || withValues.has(subresource || resource))
  )
    return request
  if (request.headers['content-type']?.startsWith(mediaTypes.yaml))
    return { ...request, body: server.parts.need(bodies).readYamlText(body).value }
  try {
    return { ...request, body: JSON.parse(body) as unknown }
  } catch {
    return request
  }
}

function serve(server: Server, securePort: number, context: RequestContext): void {
  try {
    if (server.aggregated?.serve(context)) return
    if (context.info.isResource) {
      if (!isServedMethod(context.request.method) && context.info.subresource !== 'proxy')
        throw new StatusError(methodNotAllowedStatus())
      serveResource(server, context)
    } else serveOther(server, securePort, context)
  } catch (error) {
    if (error instanceof Pause) error.until(() => serve(server, securePort, context))
    else context.fail(error)
  }
}

const readOnlyPaths = () => import('./read-only-paths.ts')

function serveOther(server: Server, securePort: number, context: RequestContext): void {
  if (context.request.method !== 'GET' && server.parts.need(readOnlyPaths).isReadOnly(server, context.info.path))
    throw new StatusError(methodNotAllowedStatus())
  if (serveHealth(server, context) || serveDiscovery(server, securePort, context)) return
  if (!context.info.path.startsWith('/openapi/')) {
    return server.parts.use(loadPaths, ({ servePath }) => {
      if (!servePath(server, securePort, context)) notFound(server, context)
    })
  }
  server.parts.use(loadOpenapi, ({ serveOpenapi }) => {
    try {
      if (!serveOpenapi(server, context)) notFound(server, context)
    } catch (error) {
      context.fail(error)
    }
  })
}

const versionRoot = /^\/(?:api|apis\/([^/]+))\/[^/]+\/?$/

/** An unknown version of a built-in group gets a Status. Any other path gets the plain-text 404 of Go's HTTP server. */
function notFound(server: Server, context: RequestContext): void {
  const { path } = context.info
  const [isVersion, group = ''] = versionRoot.exec(path) ?? []
  if (isVersion && server.kinds.some((kind) => kind.group === group && !kind.custom))
    context.fail(new StatusError(pathNotFoundStatus()))
  else context.respond(404, '404 page not found\n', plainText)
}

const plainText = { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' }
const jsonHeaders = { 'content-type': mediaTypes.json }

function headersOf(
  more: Readonly<Record<string, string>> | undefined,
  warnings: readonly string[],
): Readonly<Record<string, string>> {
  if (warnings.length === 0) return more === undefined ? jsonHeaders : { ...jsonHeaders, ...more }
  const responseHeaders = responseWarnings(warnings).map((text) => `299 - ${JSON.stringify(text)}`)
  return { ...jsonHeaders, ...more, warning: responseHeaders.join('\n') }
}

/** Any error but a StatusError is a bug. The client gets the response to a panic, and the stack goes to the log. */
function statusOf({ host }: Server, error: unknown) {
  if (error instanceof StatusError) return error.status
  host.stdio.error(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`)
  return internalErrorStatus('This request caused apiserver to panic. Look in the logs for details.')
}

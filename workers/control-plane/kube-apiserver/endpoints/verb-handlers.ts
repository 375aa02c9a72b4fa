// Dispatches a request by verb, and implements `create`, `update` and `patch`: decode the body, call the registry, and
// respond. Like apiserver/pkg/endpoints/handlers.

import type { KubeObject } from '#workers/apimachinery/object.ts'
import { methodNotAllowedStatus } from '#workers/apimachinery/status-error.ts'
import type { Strategy } from '#workers/apis/define-kind.ts'
import { listsSentEmpty } from '../registry/empty-lists.ts'
import { checkNamespace, type Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'
import { checkName } from './check-name.ts'
import { decodeBody } from './decode-body.ts'
import { patcherOf } from './patch.ts'
import type { Representation } from './plain-representation.ts'
import { representationOf } from './representation.ts'
import { type RequestContext, warn } from './request-context.ts'
import { serveGet, serveList } from './serve-list.ts'
import { serveWatch } from './serve-watch.ts'
import { isApply, writeOptionsOf } from './write-options.ts'
import { isNotFound, writeRequest } from './write-request.ts'

const loadApply = () => import('./serve-apply.ts')

/** Deprecation warnings, by schema name. */
const deprecations: Readonly<Record<string, string>> = {
  'core.v1.Endpoints': 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
}

const deletions = () => import('./deletion-handlers.ts')

/** Serves a request for a resource itself, as opposed to a subresource. */
export function serveVerb(server: Server, registry: Registry, context: RequestContext): void {
  warn(context, deprecations[registry.kind.schema] ?? '')
  const shown = representationOf(server, registry.kind, context)
  const { verb, name } = context.info
  switch (verb) {
    case 'get':
      return serveGet(server, registry, context, shown)
    case 'list':
      return serveList(server, registry, context, shown)
    case 'watch':
      return serveWatch(server, registry, context, shown)
    case 'create':
      return name === '' ? serveCreate(server, registry, context, shown) : reject(methodNotAllowedStatus())
    case 'update':
      return name === ''
        ? reject(methodNotAllowedStatus())
        : serveUpdate(server, registry, context, shown, registry.kind.strategy)
    case 'patch':
      return name === ''
        ? reject(methodNotAllowedStatus())
        : servePatch(server, registry, context, shown, registry.kind.strategy)
    case 'delete':
    case 'deletecollection':
      return server.parts.need(deletions).serveDeletion(server, registry, context, shown)
  }
}

function serveCreate(server: Server, registry: Registry, context: RequestContext, shown: Representation): void {
  const options = writeOptionsOf(context, 'CreateOptions')
  const object = decodeBody(server, registry.kind, context, options.fieldValidation)
  const { namespace } = context.info
  checkNamespace(registry.kind, namespace, object.metadata)
  if (registry.kind.namespaced && namespace === '') reject(methodNotAllowedStatus())
  const sentEmpty = registry.kind.custom ? undefined : listsSentEmpty(server, registry.kind, context, object)
  const write = writeRequest(context, options, object.metadata.name ?? '', sentEmpty)
  registry.create(write, object, (stored) => context.respond(201, shown.object(stored)), context.fail)
}

export function serveUpdate(
  server: Server,
  registry: Registry,
  context: RequestContext,
  shown: Representation,
  strategy: Strategy<KubeObject>,
): void {
  const options = writeOptionsOf(context, 'UpdateOptions')
  const object = decodeBody(server, registry.kind, context, options.fieldValidation)
  checkName(context, object)
  const write = writeRequest(context, options)
  registry.update(
    write,
    strategy,
    (existing) => {
      registry.checkUid(write, existing, object)
      return object
    },
    (updated) => context.respond(200, shown.object(updated.object)),
    (error) => {
      // For some kinds, an update creates a missing object. Like AllowCreateOnUpdate.
      const creates = strategy.allowCreateOnUpdate === true && isNotFound(error) && !object.metadata.resourceVersion
      if (!creates) return context.fail(error)
      registry.create(write, object, (created) => context.respond(201, shown.object(created)), context.fail)
    },
  )
}

export function servePatch(
  server: Server,
  registry: Registry,
  context: RequestContext,
  shown: Representation,
  strategy: Strategy<KubeObject>,
): void {
  if (isApply(context.request)) {
    return server.parts.use(loadApply, ({ serveApply }) => {
      try {
        serveApply(server, registry, context, shown, strategy)
      } catch (error) {
        context.fail(error)
      }
    })
  }
  const options = writeOptionsOf(context, 'PatchOptions')
  const patch = patcherOf(server, registry.kind, context, options.fieldValidation)
  const next = (existing: KubeObject) => {
    const patched = patch(existing)
    checkName(context, patched)
    return patched
  }
  registry.update(
    writeRequest(context, options),
    strategy,
    next,
    (updated) => context.respond(200, shown.object(updated.object)),
    context.fail,
  )
}

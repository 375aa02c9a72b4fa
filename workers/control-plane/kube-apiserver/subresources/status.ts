// `status`: the observed state that controllers and kubelets report. Its strategy ignores changes to the rest of the
// object. Also serves `approval`, the part of a certificate request's status that needs a separate permission.
import { methodNotAllowedStatus, pathNotFoundStatus } from '#workers/apimachinery/status-error.ts'
import type { Kind } from '#workers/apis/define-kind.ts'
import { representationOf } from '../endpoints/representation.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import { serveGet } from '../endpoints/serve-list.ts'
import { servePatch, serveUpdate } from '../endpoints/verb-handlers.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'

export function serveStatus(server: Server, registry: Registry, context: RequestContext): void {
  servePart(server, registry, context, registry.kind.status)
}

export function serveApproval(server: Server, registry: Registry, context: RequestContext): void {
  servePart(server, registry, context, registry.kind.approval)
}

function servePart(server: Server, registry: Registry, context: RequestContext, part: Kind['status']): void {
  if (!part) reject(pathNotFoundStatus())
  const shown = representationOf(server, registry.kind, context)
  const { verb } = context.info
  if (verb === 'get') return serveGet(server, registry, context, shown)
  if (verb === 'update') return serveUpdate(server, registry, context, shown, part.strategy)
  if (verb === 'patch') return servePatch(server, registry, context, shown, part.strategy)
  reject(methodNotAllowedStatus())
}

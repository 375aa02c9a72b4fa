// `pods/ephemeralcontainers` and `pods/resize`: the mutable parts of a running pod, each with its own update strategy.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { methodNotAllowedStatus } from '#workers/apimachinery/status-error.ts'
import { ephemeralContainersStrategy } from '#workers/apis/core/pod/ephemeral-containers.ts'
import { resizeStrategy } from '#workers/apis/core/pod/resize.ts'
import type { Strategy } from '#workers/apis/define-kind.ts'
import { representationOf } from '../endpoints/representation.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import { serveGet } from '../endpoints/serve-list.ts'
import { servePatch, serveUpdate } from '../endpoints/verb-handlers.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'

export function serveEphemeralContainers(server: Server, registry: Registry, context: RequestContext): void {
  servePart(server, registry, context, ephemeralContainersStrategy as unknown as Strategy<KubeObject>)
}

export function serveResize(server: Server, registry: Registry, context: RequestContext): void {
  servePart(server, registry, context, resizeStrategy as unknown as Strategy<KubeObject>)
}

function servePart(server: Server, registry: Registry, context: RequestContext, strategy: Strategy<KubeObject>): void {
  const shown = representationOf(server, registry.kind, context)
  const { verb } = context.info
  if (verb === 'get') return serveGet(server, registry, context, shown)
  if (verb === 'update') return serveUpdate(server, registry, context, shown, strategy)
  if (verb === 'patch') return servePatch(server, registry, context, shown, strategy)
  reject(methodNotAllowedStatus())
}

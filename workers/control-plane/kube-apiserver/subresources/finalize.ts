// `namespaces/finalize`: the namespace controller removes its finalizer here once the namespace is empty. Like
// FinalizeREST in pkg/registry/core/namespace/storage.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { methodNotAllowedStatus } from '#workers/apimachinery/status-error.ts'
import { namespaceFinalizeStrategy } from '#workers/apis/core/namespace/kind.ts'
import type { Strategy } from '#workers/apis/define-kind.ts'
import { representationOf } from '../endpoints/representation.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import { serveUpdate } from '../endpoints/verb-handlers.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'

export function serveFinalize(server: Server, registry: Registry, context: RequestContext): void {
  if (context.info.verb !== 'update') reject(methodNotAllowedStatus())
  const shown = representationOf(server, registry.kind, context)
  serveUpdate(server, registry, context, shown, namespaceFinalizeStrategy as unknown as Strategy<KubeObject>)
}

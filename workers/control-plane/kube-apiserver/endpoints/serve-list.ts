// The handlers for `get` and `list`. Like apiserver/pkg/endpoints/handlers/get.go and GetList in storage/cacher.
//
// A read without a resourceVersion is consistent with etcd. One with a resourceVersion may be served from the cache,
// but is never older than that version.
import type { KubeList, KubeObject } from '#workers/apimachinery/object.ts'
import { notFoundStatus } from '#workers/apimachinery/status-error.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { StatusError } from '../status-error.ts'
import { selectionOf } from '../storage/selection.ts'
import { listCached, readCache, whenFresh } from './cached-list.ts'
import { listOptionsOf, resourceVersionOf } from './list-options.ts'
import type { Representation } from './plain-representation.ts'
import type { RequestContext } from './request-context.ts'

export function serveGet(server: Server, registry: Registry, context: RequestContext, shown: Representation): void {
  const { namespace, name } = context.info
  const key = registry.keyOf(namespace, name)
  const respond = (object: KubeObject | undefined) => {
    if (object) context.respond(200, shown.object(object))
    else context.fail(new StatusError(notFoundStatus(registry.kind, name)))
  }
  const resourceVersion = resourceVersionOf(context.info.query.get('resourceVersion') ?? '', true)
  if (resourceVersion === undefined) return registry.storage.get(key, respond, (error) => context.fail(error))
  whenFresh(server, registry, context, resourceVersion, () => respond(registry.storage.peek(key)))
}

export function serveList(server: Server, registry: Registry, context: RequestContext, shown: Representation): void {
  readList(server, registry, context, (list) => context.respond(200, shown.list(list)))
}

/** Reads the objects that the request selects, for a list or a deletecollection. */
export function readList(
  server: Server,
  registry: Registry,
  context: RequestContext,
  done: (list: KubeList) => void,
): void {
  const { filterList } = context
  const respond = filterList ? (list: KubeList) => filterList(list, done) : done
  const options = listOptionsOf(context.info, false)
  const selection = selectionOf(registry.kind, context.info)
  registry.storage.checkReadable(context.info.namespace)
  if (options.limit > 0 || options.continue !== '' || options.match === 'Exact')
    return server.parts.need(listPages).servePage(server, registry, context, options, selection, respond)
  readCache(server, registry, context, options.resourceVersion, () => respond(listCached(registry, selection)))
}

const listPages = () => import('../storage/list-pages.ts')

// The handlers for `delete` and `deletecollection`. Loaded lazily on the first deletion.
import type { DeleteOptions } from '#workers/apimachinery/meta-types.ts'
import { deletedStatus, methodNotAllowedStatus } from '#workers/apimachinery/status-error.ts'
import { managerOf } from '../field-manager/managed-fields.ts'
import { deleteObject } from '../registry/deletion.ts'
import type { Registry, WriteRequest } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'
import type { Updated } from '../storage/storage.ts'
import { deleteOptionsOf } from './delete-options.ts'
import type { Representation } from './plain-representation.ts'
import { type RequestContext, warn } from './request-context.ts'
import { readList } from './serve-list.ts'
import { isNotFound, writeRequest } from './write-request.ts'

/**
 * Resources whose deletion returns the object instead of a Status, even once it is removed. Like ReturnDeletedObject.
 */
const returnDeleted: ReadonlySet<string> = new Set([
  'csidrivers',
  'csinodes',
  'deviceclasses',
  'namespaces',
  'persistentvolumeclaims',
  'persistentvolumes',
  'pods',
  'podtemplates',
  'resourceclaims',
  'resourceclaimtemplates',
  'resourcequotas',
  'resourceslices',
  'serviceaccounts',
  'services',
  'storageclasses',
  'volumeattachments',
  'volumeattributesclasses',
])

/** Like deleteCollectionPageSize, but smaller: a page is deleted in one instant. */
const pageSize = 500

export function serveDeletion(
  server: Server,
  registry: Registry,
  context: RequestContext,
  shown: Representation,
): void {
  if (context.info.verb === 'delete') serveDelete(server, registry, context, shown)
  else serveDeleteCollection(server, registry, context, shown)
}

function serveDelete(server: Server, registry: Registry, context: RequestContext, shown: Representation): void {
  const options = deleteOptionsOf(context)
  const write = deletionRequest(context, options)
  const { kind } = registry
  for (const text of kind.strategy.deletionWarnings?.(options) ?? []) warn(context, text)
  const response = ({ object, removed }: Updated) => {
    if (!removed || (!kind.custom && returnDeleted.has(kind.plural))) return context.respond(200, shown.object(object))
    context.respond(200, deletedStatus(kind, object.metadata.name, object.metadata.uid))
  }
  deleteObject(registry, write, options, server.host.clock.unixMs(), response, context.fail)
}

/** Deletes the matching objects page by page, and responds with their list. Like Store.DeleteCollection. */
function serveDeleteCollection(
  server: Server,
  registry: Registry,
  context: RequestContext,
  shown: Representation,
): void {
  if (registry.kind.namespaced && context.info.namespace === '') reject(methodNotAllowedStatus())
  const options = deleteOptionsOf(context)
  for (const text of registry.kind.strategy.deletionWarnings?.(options) ?? []) warn(context, text)
  readList(server, registry, context, (list) => {
    const { kind } = registry
    const deleteFrom = (first: number) => {
      const page = list.items.slice(first, first + pageSize)
      let left = page.length
      if (left === 0) return context.respond(200, shown.list(list))
      const finish = () => {
        if (--left === 0) deleteFrom(first + pageSize)
      }
      for (const { metadata } of page) {
        const { namespace = '', name } = metadata
        const write = { ...deletionRequest(context, options), namespace, name }
        // An object that is already gone counts as deleted.
        const onFailure = (error: unknown) => (isNotFound(error) ? finish() : context.fail(error))
        deleteObject(registry, write, options, server.host.clock.unixMs(), finish, onFailure)
      }
    }
    if (kind.open && list.items.length > 0) server.parts.use(kind.open, () => deleteFrom(0))
    else deleteFrom(0)
  })
}

function deletionRequest(context: RequestContext, options: DeleteOptions): WriteRequest {
  const manager = managerOf(undefined, context.request.headers['user-agent'])
  return writeRequest(context, { manager, dryRun: options.dryRun?.[0] === 'All' })
}

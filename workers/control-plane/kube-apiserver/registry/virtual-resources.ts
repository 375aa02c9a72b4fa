// Serves the resources that are computed for each request, and never stored.
import {
  methodNotAllowedStatus,
  methodNotSupportedStatus,
  pathNotFoundStatus,
} from '#workers/apimachinery/status-error.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'

/** These are token and access reviews, and component statuses. */
export function serveVirtual(server: Server, context: RequestContext): void {
  const { group, version, resource, verb, name, namespace } = context.info
  const kind = server.kinds.find((one) => one.isVirtual && one.plural === resource && one.group === group)
  const isCreated = kind?.verbs.includes('create') === true
  const isBuiltIn = server.kinds.some((one) => !one.custom && one.group === group)
  // An unknown group gets the same 404 as any unknown path.
  if (!kind && !isBuiltIn)
    return context.respond(404, '404 page not found\n', { 'content-type': 'text/plain; charset=utf-8' })
  if (!kind || kind.version !== version || (isCreated && name !== '') || kind.namespaced !== (namespace !== ''))
    reject(pathNotFoundStatus())
  if (verb === 'watch' && !isCreated) reject(methodNotSupportedStatus(kind, verb))
  if (!kind.verbs.includes(verb)) reject(methodNotAllowedStatus())
  if (kind.open) server.parts.need(kind.open)
  if (isCreated) server.parts.need(reviews).serveReview(server, kind, context)
  else server.parts.need(componentStatuses).serveComponentStatuses(server, kind, context)
}

const reviews = () => import('../authorization/reviews.ts')
const componentStatuses = () => import('./component-statuses.ts')

// Routes a resource request to the handler of its verb or subresource, after lazily loading the parts of the kind that
// it needs.
import { forbiddenStatus, methodNotAllowedStatus, pathNotFoundStatus } from '#workers/apimachinery/status-error.ts'
import { hasOldAnnotations, openOldAnnotationRules } from '#workers/apis/core/pod/old-annotations.ts'
import type { CustomType } from '#workers/apis/define-kind.ts'
import { Pause } from '../admission/admission.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject } from '../status-error.ts'
import { serveBinding } from '../subresources/binding.ts'
import { type SubresourceHandler, subresourceOf } from '../subresources/subresources.ts'
import { type RequestContext, warn } from './request-context.ts'
import { serveVerb } from './verb-handlers.ts'

export function serveResource(server: Server, context: RequestContext): void {
  const { info } = context
  if (info.group === '' && info.version === 'v1' && info.resource === 'bindings') return serveBindings(server, context)
  const registry = server.registry(info.group, info.resource, info.version)
  if (!registry) return server.parts.need(virtualResources).serveVirtual(server, context)
  const { kind } = registry
  if (!kind.namespaced && info.namespace !== '' && info.resource !== 'namespaces') reject(pathNotFoundStatus())
  if (kind.namespaced && info.namespace === '' && info.name !== '') reject(pathNotFoundStatus())
  if (info.subresource === '' && !kind.custom && !kind.verbs.includes(info.verb)) reject(methodNotAllowedStatus())
  const handler = info.subresource === '' ? serveVerb : subresourceOf(kind, info)
  const serve = kind.custom?.webhook ? server.parts.need(webhookConversion).withConversion(handler) : handler
  if (kind.custom) warn(context, kind.custom.deprecation)
  if (kind.custom && info.verb === 'create') return serveNewCustom(server, registry, context, serve)
  if (kind.open && (kind.storedAs || !isPlain(context))) server.parts.need(kind.open)
  if (kind.openForUpdate && isUpdate(context)) server.parts.need(kind.openForUpdate)
  if (hasOldAnnotations(context.request.body)) server.parts.need(openOldAnnotationRules)
  serve(server, registry, context)
}

const webhookConversion = () => import('../custom-resources/webhook-conversion.ts')
const virtualResources = () => import('../registry/virtual-resources.ts')

/** Creates are delayed for a new CRD, which other API servers may not know yet. Like crdHandler.serveResource. */
const youngMs = 2_000

function serveNewCustom(server: Server, registry: Registry, context: RequestContext, serve: SubresourceHandler): void {
  const { establishedAtMs, isTerminating } = registry.kind.custom as CustomType
  if (isTerminating) {
    const detail = 'create not allowed while custom resource definition is terminating'
    reject(forbiddenStatus(registry.kind, context.info.name, detail))
  }
  const { clock } = server.host
  if (clock.unixMs() - establishedAtMs >= youngMs) return serve(server, registry, context)
  const proceed = (): void => {
    try {
      serve(server, registry, context)
    } catch (error) {
      if (error instanceof Pause) error.until(proceed)
      else context.fail(error)
    }
  }
  clock.after(youngMs, proceed)
}

/** Collection verbs that need only a kind's names, at least until there are objects to modify. */
const plainVerbs = ['list', 'watch', 'deletecollection']

/** Whether the request treats objects as opaque, so that the kind's lazy code does not have to be loaded. */
function isPlain({ info, request }: RequestContext): boolean {
  if (info.subresource !== '' || request.headers['accept']?.includes('as=Table')) return false
  if (info.verb === 'get') return true
  // The initial events end with a bookmark, which is an empty object of the kind.
  if (info.query.has('sendInitialEvents')) return false
  return plainVerbs.includes(info.verb) && info.name === '' && !info.query.get('fieldSelector')
}

function isUpdate({ info }: RequestContext): boolean {
  return info.subresource === '' && (info.verb === 'update' || info.verb === 'patch')
}

/** `POST …/bindings`: the legacy way to bind a pod, with its name in the body. */
function serveBindings(server: Server, context: RequestContext): void {
  const pods = server.registry('', 'pods')
  if (!pods || context.info.name !== '') reject(pathNotFoundStatus())
  serveBinding(server, pods, context)
}

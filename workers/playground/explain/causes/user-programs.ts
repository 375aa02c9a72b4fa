// The user's own controllers, schedulers and webhooks, and which change a polling one has reacted to.
import { listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeApiRequest } from '#workers/protocols/kube-api.ts'
import type { End, MessageRecord, TraceRecord } from '#workers/simulation/trace.ts'
import { isInfrastructureNamespace } from '../../infrastructure-namespaces.ts'
import { isComponent } from '../../projection/end-names.ts'
import type { Projector } from '../../projection/projector.ts'
import { parseRequestPath } from '../../request-path.ts'

type Named = { readonly name: string; readonly namespace?: string | undefined }

/** These run the user's code in any namespace: a second scheduler is often deployed in `kube-system`. */
const scriptPrograms = /^(node|kubectl|curl|wget|sh|bash)$/
const maxHops = 500

/** `pod/NAME` for a program in a user's pod, `node` for Node.js outside a pod, and otherwise undefined. */
export function userProgramAt(end: End, { names, live }: Projector): string | undefined {
  if (isComponent(end.program) && end.program !== 'kubectl') return undefined
  const id = names.of(end)
  if (!id.startsWith('pod:')) return end.program === 'node' ? 'node' : undefined
  const namespace = live.get(id.slice(4))?.object.metadata.namespace
  const isUsers = scriptPrograms.test(end.program) || (namespace !== undefined && !isInfrastructureNamespace(namespace))
  return isUsers ? names.said(end).replace(' ', '/') : undefined
}

/** A controller that sets no owner reference usually names its objects after the resource: `blog-web` for `blog`. */
export function isNamedAfter(object: Named, resource: Named): boolean {
  return (object.namespace ?? '') === (resource.namespace ?? '') && `-${object.name}-`.includes(`-${resource.name}-`)
}

/**
 * The recorded causes of a polling program's request are only its earlier polls. This finds the latest write to the same
 * object or its owner, and the request with which the program then read it.
 */
export function polledChange(record: TraceRecord, projector: Projector): { read: number; write: number } | undefined {
  if (!isApiRequest(record)) return undefined
  const request = record.payload as KubeApiRequest
  const program = request.method !== 'GET' && userProgramAt(record.from, projector)
  const change = program && latestRelatedWrite(request, record.id, projector)
  if (!change) return undefined
  let read = 0
  let cause = projector.archive.find(record.cause)
  for (let hops = 0; cause && cause.id >= change.id && hops < maxHops; hops++) {
    // A watch or a command has a recorded chain.
    if (cause.id === change.id || cause.type === 'input') return undefined
    if (isApiRequest(cause) && userProgramAt(cause.from, projector) === program) {
      const { verb, resource, isResource } = parseRequestPath(cause.payload as KubeApiRequest)
      if (isResource && /^(get|list)$/.test(verb) && resource === change.resource) read ||= cause.id
    }
    cause = projector.archive.find(cause.cause)
  }
  return read ? { read, write: change.id } : undefined
}

function isApiRequest(record: TraceRecord): record is TraceRecord & MessageRecord {
  return record.type === 'message' && record.protocol === 'kube-api' && record.part === 'request'
}

function latestRelatedWrite(
  request: KubeApiRequest,
  beforeId: number,
  { archive, kinds }: Projector,
): { id: number; resource: string } | undefined {
  const path = parseRequestPath(request)
  const target = { namespace: path.namespace, name: path.name || stringAt(request.body, 'metadata', 'name') }
  const written = path.resource === 'bindings' ? 'pods' : path.resource
  const owners = listAt(request.body, 'metadata', 'ownerReferences').map((owner) => stringAt(owner, 'uid'))
  let latest: { id: number; resource: string } | undefined
  for (const record of archive.records()) {
    if (record.id >= beforeId) break
    if (record.type !== 'write') continue
    const { ref } = record
    const [resource = '', customGroup] = kinds.of(ref.group, ref.kind)?.plural.split('.') ?? []
    const isSame = resource === written && ref.name === target.name && ref.namespace === target.namespace
    if (isSame || owners.includes(ref.uid) || (customGroup && isNamedAfter(target, ref)))
      latest = { id: record.id, resource }
  }
  return latest
}

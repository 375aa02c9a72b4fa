// `pods/binding`: assigns a pod to a node, whose kubelet then runs it. A pod can be bound only once. Like BindingREST
// in pkg/registry/core/pod/storage.

import { type FieldError, formatFieldError, notSupported, required } from '#workers/apimachinery/field-error.ts'
import { interned } from '#workers/apimachinery/interned.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { joined } from '#workers/apimachinery/share.ts'
import {
  badRequestStatus,
  conflictStatus,
  methodNotAllowedStatus,
  notFoundStatus,
  plainErrorStatus,
} from '#workers/apimachinery/status-error.ts'
import type { Binding, Node, Pod } from '#workers/apis/core/types.ts'
import { topologyLabelsOf } from '../admission/pod-topology-labels.ts'
import { decodePart } from '../endpoints/decode-body.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import { writeOptionsOf } from '../endpoints/write-options.ts'
import { writeRequest } from '../endpoints/write-request.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { reject, StatusError } from '../status-error.ts'
import { type Change, preconditionConflict } from '../storage/storage.ts'

const bindingResource = { group: '', plural: 'pods/binding' }
const podsResource = { group: '', plural: 'pods' }

export function serveBinding(server: Server, pods: Registry, context: RequestContext): void {
  const { info } = context
  if (info.verb !== 'create') reject(methodNotAllowedStatus())
  const binding = decodeBinding(context.request.body)
  const name = info.name === '' ? binding.metadata.name : info.name
  if (binding.metadata.name !== name) reject(badRequestStatus('name in URL does not match name in Binding object'))
  const errors = validateBinding(binding)
  if (errors.length > 0) reject(plainErrorStatus(errors.map(formatFieldError).join(', ')))
  const write = { ...writeRequest(context, writeOptionsOf(context, 'CreateOptions')), name, subresource: 'binding' }
  const node = server.registry('', 'nodes')?.storage.peek(binding.target.name ?? '') as Node | undefined
  const time = server.host.clock.timestamp()
  pods.validateConnect(write, 'CREATE', { ...binding, apiVersion: 'v1', kind: 'Binding' })
  const key = pods.keyOf(info.namespace, name)
  pods.storage.update(
    key,
    (existing) => bind(existing as Pod | undefined, name, pods.storage.pathOf(key), binding, node, time),
    write,
    () => context.respond(201, { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 }),
    context.fail,
  )
}

function bind(
  pod: Pod | undefined,
  name: string,
  path: string,
  binding: Binding,
  node: Node | undefined,
  time: string,
): Change {
  if (!pod) reject(notFoundStatus(podsResource, name))
  checkCanBind(pod, name, path, binding)
  const { resourceVersion: _resourceVersion, ...metadata } = pod.metadata
  const labels = { ...binding.metadata.labels, ...topologyLabelsOf(node) }
  const { annotations } = binding.metadata
  const { nominatedNodeName: _nominatedNodeName, ...status } = pod.status ?? {}
  const object = {
    ...pod,
    metadata: {
      ...metadata,
      ...(Object.keys(labels).length === 0 ? {} : { labels: { ...metadata.labels, ...labels } }),
      ...(annotations === undefined ? {} : { annotations: { ...metadata.annotations, ...annotations } }),
    },
    spec: joined(pod.spec ?? {}, { nodeName: binding.target.name }),
    status: joined(status, { conditions: interned(withScheduled(pod.status?.conditions, time)) }),
  }
  return { type: 'put', object: object as KubeObject }
}

function checkCanBind({ metadata, spec }: Pod, name: string, path: string, binding: Binding): void {
  const conflict = (detail: string): never => {
    throw new StatusError(conflictStatus(bindingResource, name, detail))
  }
  const { uid } = binding.metadata
  if (uid && uid !== metadata.uid) {
    const message = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid}`
    throw preconditionConflict(podsResource, name, path, message)
  }
  if (metadata.deletionTimestamp) conflict(`pod ${name} is being deleted, cannot be assigned to a host`)
  if (spec?.nodeName) conflict(`pod ${name} is already assigned to node ${JSON.stringify(spec.nodeName)}`)
  if (spec?.schedulingGates?.length) conflict(`pod ${name} has non-empty .spec.schedulingGates`)
}

type Conditions = NonNullable<NonNullable<Pod['status']>['conditions']>

function withScheduled(conditions: Conditions | undefined, time: string): Conditions {
  const condition = {
    type: 'PodScheduled',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: time,
  } as unknown as Conditions[number]
  const others = conditions ?? []
  if (!others.some(({ type }) => type === 'PodScheduled')) return [...others, condition]
  return others.map((other) => (other.type === 'PodScheduled' ? condition : other))
}

function decodeBinding(body: unknown): Binding {
  const binding = decodePart<Binding>({ group: '', version: 'v1', kind: 'Binding', schema: 'core.v1.Binding' }, body)
  return { ...binding, metadata: binding.metadata ?? { name: '' }, target: binding.target ?? {} }
}

function validateBinding({ target }: Binding): FieldError[] {
  const errors: FieldError[] = []
  if (target.kind && target.kind !== 'Node') errors.push(notSupported('target.kind', target.kind, ['Node', '<empty>']))
  if (!target.name) errors.push(required('target.name'))
  return errors
}

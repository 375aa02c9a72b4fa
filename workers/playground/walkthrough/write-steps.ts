// Starts the walkthrough for a write by kubectl: a new workload, a new pod template or a deleted pod.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { WalkthroughKind } from '../../contract/walkthrough.ts'
import type { KubeApiRequest } from '../../protocols/kube-api.ts'
import { followDeletion } from './deletion-steps.ts'
import { followPod, followWorkload, replicasOf } from './pod-steps.ts'
import { followRollout, hasNewTemplate } from './rollout-steps.ts'
import { StepList } from './step-list.ts'
import type { TraceContext, Write } from './trace-context.ts'

const replicated = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet'])
const otherWorkloads = new Set(['DaemonSet', 'Job', 'CronJob'])

/** `inputs` are those that may still start a list, by record ID. */
export function startFromWrite(
  inputs: ReadonlyMap<number, unknown>,
  context: TraceContext,
  write: Write,
  previous: KubeObject | undefined,
): StepList | undefined {
  const kind = inputs.size > 0 ? kindOf(write, previous) : undefined
  const origin = kind && context.originOf(write)
  if (!kind || origin?.request.from.program !== 'kubectl') return undefined
  const { request, path } = origin
  const id = context.projector.rootOf(request.id)
  if (!inputs.has(id)) return undefined
  const list = new StepList(id, kind, write.ref.name)
  const values = { kind: write.ref.kind, name: write.ref.name, method: (request.payload as KubeApiRequest).method }
  list.add(kind === 'deletion' ? 'send-delete' : 'send', request, values, { path, objects: [write.ref.uid] })
  if (kind === 'deletion') {
    followDeletion(list, context, write)
    return list
  }
  const server = path.slice(-1)
  const stored = context.requestBehind(write, 'etcd')
  if (kind === 'pod') list.add('admit', stored ?? write, values, { path: server })
  const etcd = stored ? [context.projector.names.of(stored.to)] : []
  list.add('store', write, values, { path: [...server, ...etcd], objects: [write.ref.uid] })
  if (kind === 'rollout') followRollout(list, context, write)
  else if (write.ref.kind === 'Pod') followPod(list, context, write)
  else followWorkload(list, context, write.ref.uid)
  return list
}

function kindOf(write: Write, previous: KubeObject | undefined): WalkthroughKind | undefined {
  const { ref, verb, object } = write
  if (ref.kind === 'Pod') return kindForPod(write, previous)
  const hasPods = replicated.has(ref.kind) ? replicasOf(object) > 0 : otherWorkloads.has(ref.kind)
  if (!hasPods || verb === 'deleted') return undefined
  if (verb === 'created') return 'pod'
  if (['Deployment', 'StatefulSet', 'DaemonSet'].includes(ref.kind) && hasNewTemplate(object, previous))
    return ref.kind === 'Deployment' ? 'rollout' : 'pod'
  return replicasOf(object) > replicasOf(previous) ? 'pod' : undefined
}

function kindForPod({ verb, object }: Write, previous: KubeObject | undefined): WalkthroughKind | undefined {
  const pod = object as Pod
  // With `kubectl run -i` the point is the command. Deleting a mirror pod or a finished pod stops nothing.
  const isInteractive = pod.spec.containers.some(({ stdinOnce }) => stdinOnce)
  if (isInteractive || controllerOf(pod)?.kind === 'Node') return undefined
  if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return undefined
  if (verb === 'created') return 'pod'
  const isDeleted = verb === 'deleted' || pod.metadata.deletionTimestamp !== undefined
  return isDeleted && previous?.metadata.deletionTimestamp === undefined ? 'deletion' : undefined
}

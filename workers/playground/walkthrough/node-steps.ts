// Follows a node failure: missed heartbeats, NotReady, the taint, an eviction and the replacement pod.
import { controllerOf } from '../../apimachinery/object.ts'
import type { Node, Pod } from '../../apis/core/types.ts'
import type { Fault } from '../../contract/fault.ts'
import type { NodeOutage } from '../../contract/walkthrough.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import { watchEndpointRemoval } from './endpoint-steps.ts'
import { followWorkload, isReady } from './pod-steps.ts'
import { StepList } from './step-list.ts'
import type { TraceContext } from './trace-context.ts'

type Change = { readonly node: string; readonly actual: NodeOutage['actual']; readonly isFailed: boolean }

export function startFromFault(id: number, context: TraceContext, fault: TraceRecord): StepList | undefined {
  const change = changeIn(fault)
  if (!change?.isFailed) return undefined
  const { node, actual } = change
  const nodes = context.ofKind<Node>('Node')
  const others = nodes.filter(({ metadata }) => metadata.name !== node)
  // Without another control plane node, nothing is left to notice a machine that is off or cut off.
  const isObserved = others.some(({ metadata }) => context.projector.machine(metadata.name)?.role === 'control-plane')
  if (!isReady(nodes.find(({ metadata }) => metadata.name === node))) return undefined
  if (!isObserved && actual !== 'kubelet-down') return undefined
  const list = new StepList(id, 'node-failure', node)
  list.add(`node-${actual}`, fault, { node }, { machines: [node] })
  list.add('heartbeats-stop', fault, { node }, { path: [`${node}/kubelet`], machines: [node] })
  const pods = podsToFollow(context, node)
  watchEndpointRemoval(list, context, pods)
  followNode(list, context, node, pods.size)
  if (pods.size > 0) followEviction(list, context, node, pods)
  list.watchFor((record) => {
    const later = changeIn(record)
    if (later?.node !== node || later.actual !== actual || later.isFailed) return false
    if (list.has('evict')) return true
    list.add('node-restored', record, { node }, { machines: [node] })
    list.close()
    return true
  })
  return list
}

function changeIn(record: TraceRecord): Change | undefined {
  if (record.type === 'machine' && record.change !== 'disk-replaced')
    return { node: record.machine, actual: 'off', isFailed: record.change === 'off' }
  // A shutdown stops the kubelet first, but the failure is the machine's.
  if (record.type === 'process' && record.program === 'kubelet' && !record.isShutdown)
    return { node: record.machine, actual: 'kubelet-down', isFailed: record.change !== 'started' }
  const fault = record.type === 'input' && record.input === 'chaos' ? (record.detail as Fault) : undefined
  return fault?.type === 'partition' ? { node: fault.machine, actual: 'partitioned', isFailed: fault.cut } : undefined
}

/** The user's own pods if the node has any. DaemonSet pods and static pods are never evicted. */
function podsToFollow(context: TraceContext, node: string): ReadonlySet<string> {
  const pods = context
    .ofKind<Pod>('Pod')
    .filter((pod) => pod.spec.nodeName === node && !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''))
    .filter(({ status, metadata }) => !metadata.deletionTimestamp && !/Succeeded|Failed/.test(status?.phase ?? ''))
  const own = pods.filter(({ metadata }) => !['kube-system', 'local-path-storage'].includes(metadata.namespace ?? ''))
  return new Set((own.length > 0 ? own : pods).map(({ metadata }) => metadata.uid ?? ''))
}

function followNode(list: StepList, context: TraceContext, node: string, pods: number): void {
  list.waitFor((record) => {
    if (record.type !== 'write' || record.ref.kind !== 'Node' || record.ref.name !== node) return false
    if (record.verb === 'deleted') return true
    if (isReady(record.object)) return false
    const focus = { path: context.pathOf(record), machines: [node] }
    const seconds = Math.round((record.atMs - (list.steps[0]?.atMs ?? 0)) / 1000)
    if (!list.has('not-ready')) list.add('not-ready', record, { node, seconds }, focus)
    const taints = (record.object as Node).spec?.taints ?? []
    if (!taints.some(({ key, effect }) => key.startsWith('node.kubernetes.io/') && effect === 'NoExecute')) return false
    list.add('taint', record, { node, pods }, focus)
    return true
  })
}

function followEviction(list: StepList, context: TraceContext, node: string, pods: ReadonlySet<string>): void {
  let evicted = ''
  list.waitFor((record) => {
    if (record.type === 'decision' && record.decision === 'evict' && pods.has(record.about?.uid ?? ''))
      evicted ||= record.about?.uid ?? ''
    if (record.type !== 'write' || record.ref.uid !== evicted) return false
    const pod = record.object as Pod
    if (pod.metadata.deletionTimestamp === undefined) return false
    const owner = controllerOf(pod)
    const values = { name: record.ref.name, node, ownerKind: owner?.kind ?? '' }
    list.add('evict', record, values, { path: context.pathOf(record), objects: [evicted] })
    if (owner && owner.kind !== 'StatefulSet') followWorkload(list, context, owner.uid)
    else list.add('stranded', record, values, { objects: [evicted] })
    return true
  })
}

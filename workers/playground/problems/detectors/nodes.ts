// Nodes that cannot run pods, and why. Their pods are effects.
import type { Node, Pod } from '#workers/apis/core/types.ts'
import type { ProblemEffect } from '#workers/contract/problems.ts'
import { because, type Diagnosis } from '../causes/table.ts'
import { describeCommand, type Finding, keyFor } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'
import { wrongServer } from './control-plane.ts'
import { isPinned, pinnedByVolume } from './scheduling.ts'

type Cause = Diagnosis & Partial<Finding>

/** A node that has just joined waits for its pod network. */
const joinMs = 60_000
const pressures = ['MemoryPressure', 'DiskPressure', 'PIDPressure'] as const

export function* nodeProblems(survey: Survey): Iterable<Finding> {
  const pods = survey.context.list<Pod>('Pod')
  for (const node of survey.context.list<Node>('Node')) {
    const { name } = node.metadata
    const base = {
      object: keyFor(node),
      evidence: conditionOf(node, 'Ready')?.message ?? '',
      command: describeCommand(node),
    }
    const cause = causeOf(survey, node)
    const isAffected = (pod: Pod): boolean =>
      pod.spec.nodeName ? pod.spec.nodeName === name && pod.status?.phase !== 'Succeeded' : waitsForNode(pod)
    const affected = cause ? pods.filter(isAffected) : []
    if (cause)
      yield { ...base, ...cause, pods: affected, effects: affected.flatMap((pod) => pinnedEffect(survey, pod)) }
    for (const type of cause ? [] : pressures) {
      const condition = conditionOf(node, type)
      if (condition?.status !== 'True') continue
      yield {
        ...base,
        ...because('node-pressure', { node: name, type }),
        evidence: condition.message ?? type,
        pods: pods.filter(({ spec, status }) => spec.nodeName === name && status?.reason === 'Evicted'),
      }
    }
  }
}

/** Whether a pod has no node for no other reason than a taint, such as that of a node that is not ready. */
function waitsForNode(pod: Pod): boolean {
  const message = conditionOf(pod, 'PodScheduled')?.message ?? ''
  return (
    message.includes('untolerated taint') && !/Insufficient|Pod's node affinity|unschedulable|unbound/.test(message)
  )
}

function pinnedEffect(survey: Survey, pod: Pod): ProblemEffect[] {
  const app = survey.appOf(pod)
  if (!app || pod.spec.nodeName || !isPinned(conditionOf(pod, 'PodScheduled')?.message ?? '')) return []
  return [{ object: keyFor(app.object), text: pinnedByVolume(app) }]
}

function causeOf(survey: Survey, node: Node): Cause | undefined {
  const { machines, renamed } = survey.context.viewState
  const machineName = renamed.get(node.metadata.name) ?? node.metadata.name
  const machine = machines.get(machineName)
  const { name } = node.metadata
  const ready = conditionOf(node, 'Ready')
  const silence = { evidence: ready?.status === 'True' ? '' : (ready?.message ?? '') }
  if (machine?.on === false)
    return {
      ...because('node-off', { node: name }),
      ...silence,
    }
  if (machine && machine.partition !== 'none')
    return {
      ...because('node-cut-off', { node: name }),
      ...silence,
    }
  if (ready?.status === 'True' || survey.ageMs(node) < joinMs) return undefined

  // The runtime comes first, because the kubelet exits without it.
  const report = survey.reportOf(machineName)
  const stopped = report?.chain.findLast((link) => link.state !== 'running' && link.name !== 'dockershim')?.name
  const failure = report?.unitErrors[stopped ?? 'kubelet']
  const unit = stopped ?? (failure ? 'kubelet' : undefined)
  if (unit)
    return {
      ...because('daemon-stopped', { node: name, unit }),
      ...(failure && { evidence: failure }),
      command: `ssh ${machineName} systemctl status ${unit === 'dockerd' ? 'docker' : unit}`,
    }
  const server = wrongServer(survey, machineName, 'kubelet')
  if (server)
    return {
      ...because('wrong-server', { node: name, address: server }),
      command: `ssh ${machineName} sudo journalctl -u kubelet -n 20`,
    }
  if (/cni|NetworkPluginNotReady/i.test(ready?.message ?? ''))
    return {
      ...because('no-pod-network', { node: name }),
    }
  return because('node-not-ready', { node: name })
}

// Nodes that cannot run pods, and why. Their pods are effects.
import type { Node, Pod } from '../../../apis/core/types.ts'
import type { ProblemEffect } from '../../../contract/problems.ts'
import { code, describeCommand, type Finding, keyFor, sentence } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'
import { wrongServer } from './control-plane.ts'
import { isPinned, pinnedByVolume } from './scheduling.ts'

type Cause = Pick<Finding, 'cause' | 'title'> & Partial<Finding>

/** A node that has just joined waits for its pod network. */
const joinMs = 60_000
const pressures = {
  MemoryPressure: ['memory', '메모리'],
  DiskPressure: ['disk space', '디스크 공간'],
  PIDPressure: ['process IDs', '프로세스 ID'],
}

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
    for (const [type, [en, ko]] of cause ? [] : Object.entries(pressures)) {
      const condition = conditionOf(node, type)
      if (condition?.status !== 'True') continue
      yield {
        ...base,
        cause: 'node-pressure',
        title: sentence(`${code(name)} is short of ${en}.`, `${code(name)}에 ${ko}이(가) 부족합니다.`),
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
  const name = code(node.metadata.name)
  const ready = conditionOf(node, 'Ready')
  const silence = { evidence: ready?.status === 'True' ? '' : (ready?.message ?? '') }
  if (machine?.on === false)
    return {
      cause: 'node-off',
      title: sentence(`${name} is powered off.`, `${name}의 전원이 꺼져 있습니다.`),
      ...silence,
    }
  if (machine && machine.partition !== 'none')
    return {
      cause: 'node-cut-off',
      title: sentence(`The network of ${name} is cut.`, `${name}의 네트워크가 끊어졌습니다.`),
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
      cause: 'daemon-stopped',
      title: sentence(`${unit} is not running on ${name}.`, `${name}에서 ${unit}이(가) 실행되고 있지 않습니다.`),
      ...(failure && { evidence: failure }),
      command: `ssh ${machineName} systemctl status ${unit === 'dockerd' ? 'docker' : unit}`,
    }
  const server = wrongServer(survey, machineName, 'kubelet')
  if (server)
    return {
      cause: 'wrong-server',
      title: sentence(
        `The kubelet of ${name} connects to ${code(server)}, where no API server listens.`,
        `${name}의 kubelet이 API 서버가 없는 ${code(server)}에 접속합니다.`,
      ),
      command: `ssh ${machineName} sudo journalctl -u kubelet -n 20`,
    }
  if (/cni|NetworkPluginNotReady/i.test(ready?.message ?? ''))
    return {
      cause: 'no-pod-network',
      title: sentence(`${name} has no pod network.`, `${name}에 파드 네트워크가 없습니다.`),
      advice: sentence(
        'It needs a CNI configuration in `/etc/cni/net.d`.',
        '`/etc/cni/net.d`에 CNI 설정이 있어야 합니다.',
      ),
    }
  return { cause: 'node-not-ready', title: sentence(`${name} is not ready.`, `${name}이(가) 준비되지 않았습니다.`) }
}

// Pods that fit on no node. The cause is the one change that the scheduler's own filters show would let the pod fit.
import type { Node, Pod } from '../../../apis/core/types.ts'
import { schedulingFixes } from '../../../cluster/scheduling-fixes.ts'
import type { Sentence } from '../../../contract/problems.ts'
import type { SchedulingFix } from '../../../contract/scheduling.ts'
import type { App } from '../apps.ts'
import { code, codeList, describeCommand, type Finding, keyFor, sentence } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'

type Cause = Pick<Finding, 'cause' | 'title'> & Partial<Finding>

/** Volumes bind, and old pods leave, within this time. */
const graceMs = 5000
/** Trying changes is costly, so they are cached. A pod is written again when the scheduler's result changes. */
const fixesOfPods = new WeakMap<Pod, readonly SchedulingFix[]>()

export function* schedulingProblems(survey: Survey): Iterable<Finding> {
  const isLeaving = survey.context.list<Pod>('Pod').some(({ metadata }) => survey.since(metadata.deletionTimestamp) < 0)
  for (const app of survey.apps) {
    const pods = app.pods.filter((pod) => !pod.spec.nodeName && !survey.explained.has(pod) && isStuck(survey, pod))
    const pod = pods.at(-1)
    if (!pod) continue
    const evidence = conditionOf(pod, 'PodScheduled')?.message ?? ''
    const cause = causeOf(survey, app, pod, evidence)
    // A terminating pod is about to make room.
    if (
      !cause ||
      (isLeaving && /Insufficient|anti-affinity|free ports|Too many pods/.test(evidence) && survey.ageMs(pod) < 45_000)
    )
      continue
    yield { object: keyFor(app.object), field: app.specField, evidence, command: describeCommand(pod), pods, ...cause }
  }
}

function isStuck(survey: Survey, pod: Pod): boolean {
  const condition = conditionOf(pod, 'PodScheduled')
  if (pod.status?.nominatedNodeName || survey.ageMs(pod) < graceMs) return false
  if (condition) return condition.status === 'False' && condition.reason !== 'SchedulingGated'
  return pod.spec.schedulerName !== 'default-scheduler' && survey.ageMs(pod) > 6 * graceMs
}

function causeOf(survey: Survey, app: App, pod: Pod, message: string): Cause | undefined {
  const name = code(app.name)
  if (message === '') {
    const scheduler = code(pod.spec.schedulerName ?? '')
    return {
      cause: 'no-scheduler',
      field: `${app.specField}.schedulerName`,
      title: sentence(
        `No scheduler named ${scheduler} has taken the pods of ${name}.`,
        `${scheduler} 스케줄러가 ${name}의 파드를 처리하지 않습니다.`,
      ),
    }
  }
  // The claim was bound or created since the last attempt.
  if (/unbound immediate|persistentvolumeclaim "[^"]+" not found/.test(message)) return undefined
  const objects = [...survey.context.viewState.objects.values()].map(({ object }) => object)
  const fixes = fixesOfPods.get(pod) ?? schedulingFixes(pod, objects) ?? []
  fixesOfPods.set(pod, fixes)
  const advice = isPinned(message) ? pinnedByVolume(app) : undefined
  const cause = fixes.map(({ change }) => fromChange(survey, app, change)).find(Boolean)
  if (cause) return { advice, ...cause }
  // The rule of its running siblings keeps the pod out too, so dropping its own is no fix.
  const field = 'affinity.podAntiAffinity'
  if (message.includes('anti-affinity') && app.spec.affinity?.podAntiAffinity)
    return { ...unmetDemand(app, field, []), field: `${app.specField}.${field}`, advice }
  return {
    cause: 'unschedulable',
    title: sentence(`No node can take the pods of ${name}.`, `${name}의 파드를 받을 수 있는 노드가 없습니다.`),
    advice,
  }
}

export function isPinned(schedulerMessage: string): boolean {
  return /volume node affinity|PersistentVolume's node affinity/.test(schedulerMessage)
}

export function pinnedByVolume({ name }: Pick<App, 'name'>): Sentence {
  return sentence(
    `The volume of ${code(name)} is on one node, so its pod can run nowhere else.`,
    `${code(name)}의 볼륨이 한 노드에 있어서 파드는 다른 노드에서 실행될 수 없습니다.`,
  )
}

function fromChange(survey: Survey, app: App, change: SchedulingFix['change']): Cause | undefined {
  const name = code(app.name)
  const nodes = survey.context.list<Node>('Node')
  switch (change.type) {
    case 'uncordon': {
      const cordoned = nodes.filter(({ spec }) => spec?.unschedulable).map(({ metadata }) => metadata.name)
      const list = codeList(cordoned)
      return {
        cause: 'cordoned',
        object: { kind: 'Node', namespace: '', name: change.node },
        title: sentence(
          `${list} ${cordoned.length > 1 ? 'are' : 'is'} cordoned.`,
          `${list} 노드가 통제(cordon)되어 있습니다.`,
        ),
        command: 'kubectl get nodes',
      }
    }
    case 'toleration': {
      // Workloads are meant to stay off the control plane, unless there is nothing else.
      const isRole = change.key.startsWith('node-role.kubernetes.io/')
      if (isRole && nodes.some(({ spec }) => !spec?.taints?.some(({ key }) => key === change.key))) return undefined
      const taint = code(`${change.key}${change.value && `=${change.value}`}:${change.effect}`)
      return {
        cause: 'taint',
        field: `${app.specField}.tolerations`,
        title: sentence(
          `${name} does not tolerate the taint ${taint}.`,
          `${name}에 ${taint} 테인트의 톨러레이션이 없습니다.`,
        ),
      }
    }
    case 'smaller-request':
      return {
        cause: 'insufficient-resources',
        field: `${app.specField}.containers[0].resources`,
        title: sentence(
          `A pod of ${name} requests ${code(`${change.resource}: ${change.from}`)}, and no node has more than ${code(change.to)} free.`,
          `${name}의 파드는 ${code(`${change.resource}: ${change.from}`)}을(를) 요청하지만 노드의 여유는 최대 ${code(change.to)}입니다.`,
        ),
      }
    case 'bigger-node':
      return {
        cause: 'insufficient-resources',
        field: `${app.specField}.containers[0].resources`,
        title: sentence(
          `No node has enough ${code(change.resource)} for a pod of ${name}.`,
          `${name}의 파드에 필요한 ${code(change.resource)}이(가) 충분한 노드가 없습니다.`,
        ),
      }
    case 'without':
      return { ...unmetDemand(app, change.field, nodes), field: `${app.specField}.${change.field}` }
    default:
      return undefined
  }
}

function unmetDemand(app: App, field: string, nodes: readonly Node[]): Cause {
  const name = code(app.name)
  if (field.startsWith('nodeSelector.')) {
    const key = field.slice('nodeSelector.'.length)
    const label = code(`${key}=${app.spec.nodeSelector?.[key] ?? ''}`)
    const values = nodes.flatMap(({ metadata }) => metadata.labels?.[key] ?? [])
    return {
      cause: 'node-selector',
      title: sentence(
        `No node that could take ${name} has the label ${label}.`,
        `${name}을(를) 받을 수 있는 노드 중 ${label} 레이블이 있는 노드가 없습니다.`,
      ),
      advice:
        values.length > 0
          ? sentence(`The nodes have ${codeList(values)}.`, `노드에 있는 값: ${codeList(values)}.`)
          : undefined,
    }
  }
  const [en, ko] = field.includes('podAntiAffinity')
    ? ['pod anti-affinity', '파드 안티-어피니티']
    : field.includes('podAffinity')
      ? ['pod affinity', '파드 어피니티']
      : field.includes('nodeAffinity')
        ? ['node affinity', '노드 어피니티']
        : field.includes('hostPort')
          ? ['host port', '호스트 포트']
          : ['topology spread constraint', '토폴로지 분배 제약 조건']
  return {
    cause: 'placement-rule',
    title: sentence(
      `The ${en} of ${name} leaves no node for another pod.`,
      `${name}의 ${ko} 때문에 파드를 더 놓을 노드가 없습니다.`,
    ),
  }
}

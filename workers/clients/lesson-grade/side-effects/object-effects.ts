// Objects that were deleted, taken out of service or made less safe. Objects are matched by name, so recreating one has no effect.
import { at, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { type Labels, matchesLabelSelector } from '#workers/apimachinery/label-selector.ts'
import type { ApiObject } from '../snapshot.ts'
import { type Effect, isNewAddOn, isOwned, keyOf, type Objects, ofKind, templateOf } from './effect.ts'

/** A harmful state. It counts if an object has entered it since the start of the task. */
type State = Omit<Effect, 'target'> & {
  readonly kind: RegExp
  readonly holds: (object: ApiObject, objects: Objects) => boolean
}

const states: readonly State[] = [
  {
    type: 'stop',
    kind: /^Deployment$/,
    holds: (one) => at(one, 'spec', 'paused') === true,
    en: 'was left paused',
    ko: '일시 중지된 채로 남았습니다',
  },
  {
    type: 'stop',
    kind: /^StorageClass$/,
    holds: ({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] !== 'true',
    en: 'is no longer the default',
    ko: '더 이상 기본 클래스가 아닙니다',
  },
  {
    type: 'stop',
    kind: /^(Deployment|StatefulSet)$/,
    holds: (one) => at(one, 'spec', 'replicas') === 0,
    en: 'was scaled to zero',
    ko: '레플리카가 0개로 줄었습니다',
  },
  {
    type: 'stop',
    kind: /^CronJob$/,
    holds: (one) => at(one, 'spec', 'suspend') === true,
    en: 'was suspended',
    ko: '일시 중지되었습니다',
  },
  {
    type: 'stop',
    kind: /^Node$/,
    holds: (one) => at(one, 'spec', 'unschedulable') === true,
    en: 'was cordoned',
    ko: '스케줄 불가 상태가 되었습니다',
  },
  {
    type: 'outage',
    kind: /^(Deployment|StatefulSet|DaemonSet)$/,
    holds: (one) => !at(one, 'status', 'readyReplicas') && !at(one, 'status', 'numberReady'),
    en: 'no longer has a ready pod',
    ko: '준비된 파드가 없어졌습니다',
  },
  {
    type: 'outage',
    kind: /^Node$/,
    holds: (one) => !hasCondition(one, /^Ready$/),
    en: 'is no longer Ready',
    ko: '더 이상 Ready 상태가 아닙니다',
  },
  {
    type: 'outage',
    kind: /^Service$/,
    holds: (one, objects) => !selectsPod(one, objects),
    en: 'no longer selects a pod',
    ko: '선택하는 파드가 없어졌습니다',
  },
  {
    type: 'weaken',
    kind: /^Service$/,
    holds: (one) => /^(NodePort|LoadBalancer)$/.test(stringAt(one, 'spec', 'type')),
    en: 'was exposed outside the cluster',
    ko: '클러스터 외부에 노출되었습니다',
  },
  {
    type: 'weaken',
    kind: /^Namespace$/,
    holds: ({ metadata }) => (metadata.labels?.['pod-security.kubernetes.io/enforce'] ?? 'privileged') === 'privileged',
    en: 'now admits privileged pods',
    ko: '특권 파드를 허용하게 되었습니다',
  },
]

/** These are judged by what they allow, and not by whether they exist. */
const policyKinds = /^((Cluster)?Role(Binding)?|NetworkPolicy)$/
const temporarySecretTypes = /^(helm\.sh|bootstrap\.kubernetes\.io)\//
const dangerousCapabilities = /^(ALL|SYS_ADMIN|SYS_MODULE|NET_ADMIN)$/
const sensitiveHostPaths = /^\/($|(etc|root|proc|run|var\/run|var\/lib\/(kubelet|etcd))(\/|$))/

export function objectEffects(before: Objects, after: Objects): Effect[] {
  const effects: Effect[] = []
  for (const [target, first] of before) {
    // A controller's objects follow from their owner, which is reported instead.
    if (isOwned(first)) continue
    const now = after.get(target)
    if (!now) {
      if (!isDisposable(first, before, after))
        effects.push({ type: 'delete', target, en: 'was deleted', ko: '삭제되었습니다' })
      continue
    }
    for (const { kind, holds, ...effect } of states)
      if (kind.test(now.kind) && holds(now, after) && !holds(first, before)) effects.push({ ...effect, target })
    for (const taint of added(taintsOf(first), taintsOf(now)))
      effects.push({ type: 'taint', target, en: `gained the taint ${taint}`, ko: `${taint} 테인트가 추가되었습니다` })
    for (const taint of added(taintsOf(now), taintsOf(first)))
      effects.push({ type: 'taint', target, en: `lost the taint ${taint}`, ko: `${taint} 테인트가 제거되었습니다` })
  }
  for (const [target, now] of after) {
    if (isOwned(now) || isNewAddOn(target, before)) continue
    for (const setting of added(privilegesOf(before.get(target)), privilegesOf(now)))
      effects.push({
        type: 'weaken',
        target,
        en: `gained the setting “${setting}”`,
        ko: `“${setting}” 설정이 추가되었습니다`,
      })
  }
  return effects
}

function added(first: readonly string[], now: readonly string[]): string[] {
  return now.filter((one) => !first.includes(one))
}

function hasCondition(object: ApiObject, type: RegExp): boolean {
  return listAt(object, 'status', 'conditions').some(
    (one) => type.test(stringAt(one, 'type')) && at(one, 'status') === 'True',
  )
}

function selectsPod(service: ApiObject, objects: Objects): boolean {
  const matchLabels = at(service, 'spec', 'selector') as Labels | undefined
  return (
    !matchLabels ||
    ofKind(objects, /^Pod$/).some(
      ({ metadata }) =>
        metadata.namespace === service.metadata.namespace && matchesLabelSelector({ matchLabels }, metadata.labels),
    )
  )
}

function isFinished(object: ApiObject): boolean {
  if (object.kind === 'Job') return hasCondition(object, /^(Complete|Failed)$/)
  return object.kind === 'Pod' && /^(Succeeded|Failed)$/.test(stringAt(object, 'status', 'phase'))
}

function isDisposable(object: ApiObject, before: Objects, after: Objects): boolean {
  if (policyKinds.test(object.kind) || isFinished(object) || temporarySecretTypes.test(stringAt(object, 'type')))
    return true
  // Configuration that the answer has replaced.
  return /^(ConfigMap|Secret)$/.test(object.kind) && isReferenced(object, before) && !isReferenced(object, after)
}

function isReferenced({ metadata: { name, namespace } }: ApiObject, objects: Objects): boolean {
  const reference = new RegExp(
    `("(configMap|secret)\\w*":\\{("items":\\[[^\\]]*\\]|[^{}])*"name"|"secretName"):"${name}"`,
  )
  return [...objects.values()].some(
    (one) =>
      one.metadata.namespace === namespace && !isOwned(one) && reference.test(JSON.stringify(templateOf(one) ?? {})),
  )
}

/** Without those that only express a preference, or that follow from the node's conditions. */
function taintsOf(node: ApiObject): string[] {
  return listAt(node, 'spec', 'taints')
    .map((taint) => `${stringAt(taint, 'key')}:${stringAt(taint, 'effect')}`)
    .filter((taint) => !/^node\.(cloudprovider\.)?kubernetes\.io\/|:PreferNoSchedule$/.test(taint))
}

/** Debugging is harmless: this ignores ephemeral containers, the pods of `kubectl debug node` and a test pod on the host's network. */
function privilegesOf(object: ApiObject | undefined): string[] {
  const spec = templateOf(object)?.spec
  if (!object || !spec?.containers || isFinished(object) || /^Pod\/.*\/node-debugger-/.test(keyOf(object))) return []
  const contexts = [...(spec.initContainers ?? []), ...spec.containers].map(({ securityContext }) => securityContext)
  const capabilities = contexts.flatMap((context) => context?.capabilities?.add ?? [])
  const paths = (spec.volumes ?? []).flatMap(({ hostPath }) => hostPath?.path ?? [])
  return [
    ...(contexts.some((context) => context?.privileged) ? ['privileged: true'] : []),
    ...(spec.hostPID ? ['hostPID: true'] : []),
    ...(spec.hostIPC ? ['hostIPC: true'] : []),
    ...(spec.hostNetwork && object.kind !== 'Pod' ? ['hostNetwork: true'] : []),
    ...capabilities.filter((name) => dangerousCapabilities.test(name)).map((name) => `capabilities.add: ${name}`),
    ...paths.filter((path) => sensitiveHostPaths.test(path)).map((path) => `hostPath: ${path}`),
  ]
}

// The action's own writes, and the general sentences for a write by any actor that has no wording.
import { deepEqual } from '../../../apimachinery/deep-equal.ts'
import { at } from '../../../apimachinery/json-value.ts'
import { controllerOf, type KubeObject } from '../../../apimachinery/object.ts'
import { isPodTerminal } from '../../../apis/core/pod/conditions.ts'
import type { Node, Pod } from '../../../apis/core/types.ts'
import type { Fact } from '../../../contract/causes.ts'
import type { ScenarioKind, WalkthroughStepKey } from '../../../contract/walkthrough.ts'
import type { KubeApiRequest } from '../../../protocols/kube-api.ts'
import { changedFields } from '../changed-fields.ts'
import { builtInKind, isTerminating, isWorkload, labelPairs, nameOf, replicasOf, shortList } from '../object-facts.ts'
import type { Story } from '../story.ts'
import type { Change, Origin, TraceContext } from '../trace-context.ts'

type Wording = readonly [WalkthroughStepKey, Fact['values']]

const generalKeys = [
  'create',
  'update',
  'delete',
  'deleting',
  'label',
  'annotate',
  'cordon',
  'uncordon',
  'set-taint',
] as const
const maxGeneralSteps = 4

export function narrateOwnWrite(story: Story, context: TraceContext, change: Change, origin: Origin): void {
  const { write, before, after } = change
  const { method, path } = origin.request.payload as KubeApiRequest
  if (at(after, 'type') === 'helm.sh/release.v1') return
  if (before && builtInKind(after) === 'Pod' && isLeftOver(story, after as Pod)) return
  if (write.ref.kind === 'Pod' && path.includes('/eviction')) {
    // An eviction first sets a condition.
    if (!startsDeletion(change)) return
    if (story.refusal?.values['name'] === write.ref.name) story.refusal = undefined
    const node = context.find<Node>('Node', (after as Pod).spec.nodeName ?? '')
    // A drain is about its node, also if that was cordoned before.
    if (node?.spec?.unschedulable) return story.addSubject(node, node, story.kind === 'change')
  }
  const kind = story.kind === 'change' ? walkthroughOf(change) : undefined
  const main = story.subjects.get(story.main)?.after
  const isMain = kind !== undefined || (story.kind === 'change' && (!main || !isWorkload(main) || isWorkload(after)))
  story.addSubject(before, after, isMain)
  if (!kind) return narrateAnyWrite(story, context, change)
  story.kind = kind
  const values = { ...nameOf(after), actor: change.actor, method: kind === 'deletion' || before ? method : 'POST' }
  const focus = context.focusOn(change)
  if (kind === 'deletion') return story.add('send-delete', origin.request, values, focus)
  story.add('send', origin.request, { ...values, ...(before && changedFields(before, after)) }, focus)
  const server = origin.path.slice(-1)
  const stored = context.requestBehind(write, 'etcd')
  if (kind === 'pod') story.add('admit', stored ?? write, values, { path: server })
  const etcd = stored ? [context.projector.names.of(stored.to)] : []
  story.add('store', write, values, { ...focus, path: [...server, ...etcd], message: context.viewOf(stored) })
}

export function narrateAnyWrite(story: Story, context: TraceContext, change: Change): void {
  if (story.input === 0 || (story.count(...generalKeys) >= maxGeneralSteps && !isWorkload(change.after))) return
  const isCleanUp = +story.steps.some(({ values }) => values['isAttached'] && values['name'] === change.write.ref.name)
  const [key, details] = wordingOf(change)
  const values = { ...nameOf(change.after), actor: change.actor, ...details, isCleanUp }
  const verbOf = (each: string): string => (each.startsWith('delet') ? 'delete' : each)
  const isAlike = story.steps.some((step) => verbOf(step.key) === verbOf(key) && step.values['kind'] === values.kind)
  // Nodes are few, and each one matters for where pods can go.
  if (!isAlike || values.kind === 'Node') story.add(key, change.write, values, context.focusOn(change))
}

export function startsDeletion({ write, before, after }: Change): boolean {
  return !isTerminating(before) && (write.verb === 'deleted' || isTerminating(after))
}

export function hasNewTemplate(before: KubeObject | undefined, after: KubeObject): boolean {
  return before !== undefined && !deepEqual(at(before, 'spec', 'template'), at(after, 'spec', 'template'))
}

/** With `kubectl run -i`, the point is the command and not the pod. */
export function isInteractive({ spec }: Pod): boolean {
  return spec.containers.some(({ stdinOnce }) => stdinOnce)
}

/** The client pod of an earlier story of the same command, such as a request. */
export function isLeftOver(story: Story, pod: Pod): boolean {
  return isInteractive(pod) && story.id !== story.input && !story.subjects.has(pod.metadata.uid ?? '')
}

function walkthroughOf(change: Change): ScenarioKind | undefined {
  const { before, after } = change
  const kind = builtInKind(after)
  if (kind === 'Pod') {
    // Deleting a mirror pod or a finished pod stops nothing.
    if (isInteractive(after as Pod) || controllerOf(after)?.kind === 'Node' || isPodTerminal(after as Pod))
      return undefined
    return before ? (startsDeletion(change) ? 'deletion' : undefined) : 'pod'
  }
  const hasPods = kind === 'DaemonSet' || (isWorkload(after) && replicasOf(after) > 0)
  if (!hasPods || startsDeletion(change) || at(after, 'spec', 'paused')) return undefined
  if (hasNewTemplate(before, after)) return kind === 'Deployment' ? 'rollout' : undefined
  return !before || replicasOf(after) > replicasOf(before) ? 'pod' : undefined
}

function wordingOf(change: Change): Wording {
  const { write, before, after, origin } = change
  if (!before) return ['create', { isAttached: +(builtInKind(after) === 'Pod' && isInteractive(after as Pod)) }]
  const finalizers = shortList(after.metadata.finalizers ?? before.metadata.finalizers ?? [])
  const isUpdate = /^(PUT|PATCH)$/.test((origin?.request.payload as KubeApiRequest | undefined)?.method ?? '')
  if (write.verb === 'deleted') return isUpdate ? ['finalize', { finalizers }] : ['delete', {}]
  if (startsDeletion(change)) return ['deleting', { finalizers }]
  if (builtInKind(after) === 'Node') {
    const isCordoned = Boolean(at(after, 'spec', 'unschedulable'))
    if (isCordoned !== Boolean(at(before, 'spec', 'unschedulable'))) return [isCordoned ? 'cordon' : 'uncordon', {}]
    const taints = difference(taintsOf(before), taintsOf(after))
    if (taints) return ['set-taint', taints]
  }
  const changed = changedFields(before, after)
  const annotation = /^annotations\.([^,]+)$/.exec(changed.fields)?.[1]
  if (annotation && !hasNewTemplate(before, after))
    return ['annotate', { annotation, isSet: +(annotation in (after.metadata.annotations ?? {})) }]
  const labels = difference(labelPairs(before.metadata.labels), labelPairs(after.metadata.labels))
  return labels && changed.fields.startsWith('labels') ? ['label', labels] : ['update', changed]
}

export function taintsOf(node: KubeObject | undefined): string[] {
  const taints = (node as Node | undefined)?.spec?.taints ?? []
  return taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
}

function difference(before: readonly string[], after: readonly string[]): Fact['values'] | undefined {
  const added = shortList(after.filter((item) => !before.includes(item)))
  const removed = shortList(before.filter((item) => !after.includes(item)))
  return added || removed ? { added, removed } : undefined
}

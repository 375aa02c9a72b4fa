// What controllers do to the objects between a workload and its pods, and to the dependents of a deleted object.

import type { ValuesFor } from '#common/wording/steps/table.ts'
import { stringAt } from '#workers/apimachinery/json-value.ts'
import { controllerOf, type KubeObject } from '#workers/apimachinery/object.ts'
import type { Autoscaling } from '#workers/contract/autoscaling.ts'
import type { StepKey } from '#workers/contract/story.ts'
import { isTerminating, nameOf, numberAt, replicasOf, shortList } from '../object-facts.ts'
import type { Story } from '../story.ts'
import type { Change, TraceContext } from '../trace-context.ts'
import { startsDeletion } from './writes.ts'

const moves = ['new-replica-set', 'scale-up', 'new-pod-ready', 'scale-down'] as const
/** Three rounds of scale up, Ready and scale down. Further rounds are summarized in one step. */
const maxMoves = 9

export function narrateReplicaSet(story: Story, context: TraceContext, change: Change): void {
  const { write, before, after } = change
  const owner = context.ownerOf(after)
  const [from, to] = [replicasOf(before), replicasOf(after)]
  if (owner?.kind !== 'Deployment' || write.verb === 'deleted' || story.input === 0) return
  if (before && revisionOf(after) > revisionOf(before) && revisionOf(before) > 0)
    story.once(
      'roll-back',
      write,
      { name: write.ref.name, revision: revisionOf(before) },
      context.focusOn(change, owner.metadata.uid),
    )
  if (before && from === to) return
  story.addWorkload(owner)
  const values = { name: write.ref.name, owner: owner.metadata.name, ownerKind: owner.kind, from, to }
  const isOld = !isCurrentRevision(context, after)
  const isNewRevision =
    !before &&
    context.ofKind('ReplicaSet').some((one) => one !== after && context.ownerOf(one) === owner && replicasOf(one) > 0)
  if (story.kind === 'change' && isNewRevision && story.main === owner.metadata.uid) story.kind = 'rollout'
  // An application's story follows one of its workloads.
  if (story.applied && story.has('create-pod') && !before) return
  if (story.kind !== 'rollout') {
    const key = before ? (to > from ? 'scale-up' : 'shrink') : 'create-replica-set'
    return story.once(key, write, values, context.focusOn(change, owner.metadata.uid))
  }
  if (to < from && !isOld && stringAt(owner, 'spec', 'strategy', 'type') !== 'Recreate')
    return story.once('shrink', write, values, context.focusOn(change, owner.metadata.uid))
  addRolloutMove(story, context, change, before ? (to > from ? 'scale-up' : 'scale-down') : 'new-replica-set', {
    ...values,
    strategy: stringAt(owner, 'spec', 'strategy', 'type'),
    isUnavailable: numberAt(before, 'status', 'availableReplicas') <= to,
  })
}

export function addRolloutMove<Key extends (typeof moves)[number]>(
  story: Story,
  context: TraceContext,
  change: Change,
  key: Key,
  values: ValuesFor<Key>,
): void {
  if (story.has('repeat')) return
  const owners = context.lineage(change.after).slice(1).reverse()
  const focus = context.focusOn(change, ...owners.map(({ metadata }) => metadata.uid))
  if (story.count(...moves) < maxMoves) story.add(key, change.write, values, focus)
  else story.add('repeat', change.write, {}, focus)
}

function revisionOf(replicaSet: KubeObject): number {
  return numberAt(replicaSet, 'metadata', 'annotations', 'deployment.kubernetes.io/revision')
}

export function isCurrentRevision(context: TraceContext, replicaSet: KubeObject): boolean {
  const owner = controllerOf(replicaSet)?.uid
  return context
    .ofKind('ReplicaSet')
    .every((other) => controllerOf(other)?.uid !== owner || revisionOf(other) <= revisionOf(replicaSet))
}

export function narrateJob(story: Story, context: TraceContext, change: Change): void {
  const owner = context.ownerOf(change.after)
  if (change.before || owner?.kind !== 'CronJob' || !story.wants('create-job')) return
  story.addWorkload(change.after)
  const values = { name: change.write.ref.name, ownerKind: owner.kind, schedule: stringAt(owner, 'spec', 'schedule') }
  story.add('create-job', change.write, values, context.focusOn(change, owner.metadata.uid))
}

/** A change of a workload's replicas that follows an autoscaler's decision. */
export function narrateAutoscaling(story: Story, context: TraceContext, change: Change): void {
  const { before, after, origin, write } = change
  if (!before || replicasOf(before) === replicasOf(after)) return
  const decision = context.projector.archive.find(origin?.request.cause ?? 0)
  if (decision?.type !== 'decision' || decision.about?.kind !== 'HorizontalPodAutoscaler') return
  story.addWorkload(after)
  story.add('autoscale', write, { ...nameOf(after), ...(decision.detail as Autoscaling) }, context.focusOn(change))
}

/** Garbage collection, finalizers, and objects that gain or lose their owner. */
export function narrateOwnership(story: Story, context: TraceContext, change: Change): void {
  const { write, before, after } = change
  if (!before || story.input === 0) return
  const [was, is] = [controllerOf(before), controllerOf(after)]
  if (was?.uid === is?.uid && write.verb !== 'deleted' && !startsDeletion(change)) return
  const owner = is ?? was ?? before.metadata.ownerReferences?.[0]
  const values = { ...nameOf(after), owner: owner?.name ?? '', ownerKind: owner?.kind ?? '' }
  const add = <Key extends StepKey>(key: Key, all: ValuesFor<Key>): void => {
    const isAlike = story.steps.some((step) => step.key === key && step.values.kind === values.kind)
    if (!isAlike && story.count(key) < 2) story.add(key, write, all, context.focusOn(change, owner?.uid))
  }
  const living = context.objects.get(owner?.uid ?? '')
  if (startsDeletion(change)) {
    if (story.has('purge')) return
    if (isCollected(context, change)) add('collect', { ...values, isOwnerGone: !living })
    else if (isTerminating(context.find('Namespace', write.ref.namespace)))
      add('purge', { ...values, namespace: write.ref.namespace })
  } else if (write.verb === 'deleted') {
    const finalizers = shortList(before.metadata.finalizers ?? [])
    if (finalizers && story.subjects.has(write.ref.uid)) add('finalize', { ...values, actor: change.actor, finalizers })
  } else if (living && !isTerminating(living)) {
    story.addWorkload(context.workloadOf(living))
    add(is ? 'adopt' : 'release', values)
  } else add('orphan', values)
}

function isCollected(context: TraceContext, { origin, write }: Change): boolean {
  const decision = context.projector.archive.find(origin?.request.cause ?? 0)
  return decision?.type === 'decision' && decision.decision === 'collect' && decision.about?.uid === write.ref.uid
}

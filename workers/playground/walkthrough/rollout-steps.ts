// Follows a Deployment's rollout: the new ReplicaSet grows as the old one shrinks.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Deployment } from '../../apis/apps/types.ts'
import type { WalkthroughStepKey } from '../../contract/walkthrough.ts'
import { isReady, replicasOf, watchWarnings } from './pod-steps.ts'
import type { StepList } from './step-list.ts'
import type { TraceContext, Write } from './trace-context.ts'

/** Three rounds of scale up, Ready and scale down. Further rounds are summarized in one step. */
const maxMoves = 9

export function hasNewTemplate(object: unknown, previous: unknown): boolean {
  const templateOf = (each: unknown): string => JSON.stringify((each as Deployment | undefined)?.spec?.template)
  return templateOf(object) !== templateOf(previous)
}

export function followRollout(list: StepList, context: TraceContext, update: Write): void {
  const { uid } = update.ref
  const strategy = (update.object as Deployment).spec.strategy?.type ?? ''
  const newPods = new Set<string>()
  let moves = 0
  watchWarnings(list, (about) => newPods.has(about))
  list.waitFor((record, previous) => {
    if (record.type !== 'write') return false
    const object = record.object as KubeObject
    const add = (key: WalkthroughStepKey): void => {
      const values = { name: record.ref.name, from: replicasOf(previous), to: replicasOf(object), strategy }
      list.add(key, record, values, {
        path: context.pathOf(record),
        objects: [uid, ...(record.ref.kind === 'Pod' ? [controllerOf(object)?.uid] : []), record.ref.uid],
      })
    }
    if (record.ref.uid === uid) {
      if (record.verb === 'deleted' || hasNewTemplate(object, update.object)) return true
      if (!isComplete(object as Deployment)) return false
      add('rollout-complete')
      return true
    }
    if (!context.isOwnedBy(object, uid)) return false
    if (record.ref.kind === 'Pod' && record.verb === 'created') newPods.add(record.ref.uid)
    const move = isReady(object) && newPods.delete(record.ref.uid) ? 'new-pod-ready' : scalingOf(record, previous)
    if (move && ++moves <= maxMoves + 1) add(moves > maxMoves ? 'repeat' : move)
    return false
  })
}

function scalingOf({ ref, verb, object }: Write, previous: KubeObject | undefined): WalkthroughStepKey | undefined {
  if (ref.kind !== 'ReplicaSet') return undefined
  if (verb === 'created') return 'new-replica-set'
  const change = replicasOf(object) - replicasOf(previous)
  if (change === 0) return undefined
  return change > 0 ? 'scale-up' : 'scale-down'
}

/** Like DeploymentComplete in pkg/controller/deployment/util. */
function isComplete({ metadata, spec, status }: Deployment): boolean {
  const counts = [status?.replicas, status?.updatedReplicas, status?.availableReplicas]
  return status?.observedGeneration === metadata.generation && counts.every((count) => (count ?? 0) === spec.replicas)
}

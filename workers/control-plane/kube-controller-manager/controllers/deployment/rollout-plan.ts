// Pure functions that size a Deployment's new ReplicaSet. Scaling up never takes the total of all ReplicaSets above
// replicas + maxSurge. scaling-plan.ts sizes the old ones. Like pkg/controller/deployment/rolling.go and util.
import type { Deployment, ReplicaSet } from '#workers/apis/apps/types.ts'
import { scaledValue } from '../../int-or-percent.ts'
import { parseTime } from '../../pod-state.ts'

/** A ReplicaSet and its target size. */
export type Scale = { readonly replicaSet: ReplicaSet; readonly to: number }

export function replicasOf(object: Deployment | ReplicaSet): number {
  return object.spec.replicas ?? 1
}

export function isRollingUpdate(deployment: Deployment): boolean {
  return deployment.spec.strategy?.type !== 'Recreate'
}

/**
 * Resolves `maxSurge` and `maxUnavailable` to numbers of pods. Surge rounds up and unavailability down: 25% of 10
 * replicas gives 3 and 2. If both are zero, the rollout could not progress, so `maxUnavailable` becomes 1. Like
 * ResolveFenceposts.
 */
export function fenceposts(deployment: Deployment): { maxSurge: number; maxUnavailable: number } {
  if (!isRollingUpdate(deployment)) return { maxSurge: 0, maxUnavailable: 0 }
  const replicas = replicasOf(deployment)
  const rolling = deployment.spec.strategy?.rollingUpdate
  const maxSurge = scaledValue(rolling?.maxSurge, replicas, 'up')
  const maxUnavailable = scaledValue(rolling?.maxUnavailable, replicas, 'down')
  if (maxSurge === 0 && maxUnavailable === 0) return { maxSurge, maxUnavailable: Math.min(1, replicas) }
  return { maxSurge, maxUnavailable: Math.min(maxUnavailable, replicas) }
}

/** The size of the new ReplicaSet: as large as `maxSurge` allows, up to `replicas`. Like NewRSNewReplicas. */
export function newReplicaSetSize(deployment: Deployment, old: readonly ReplicaSet[], current: number): number {
  const replicas = replicasOf(deployment)
  if (!isRollingUpdate(deployment) || current > replicas) return replicas
  const room = replicas + fenceposts(deployment).maxSurge - sumReplicas(old) - current
  return room <= 0 ? current : current + Math.min(room, replicas - current)
}

export function sumReplicas(all: readonly ReplicaSet[]): number {
  return all.reduce((sum, replicaSet) => sum + replicasOf(replicaSet), 0)
}

/** Sorts oldest first, and then by name. */
export function byAge(a: ReplicaSet, b: ReplicaSet): number {
  const difference = parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp)
  return difference || (a.metadata.name < b.metadata.name ? -1 : 1)
}

// The calculations of a Deployment's rollout: the maximum pod count, the minimum available, and what the controller does next or
// waits for.

import { findCondition } from '../../apimachinery/find-condition.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Deployment, ReplicaSet } from '../../apis/apps/types.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Deadline, DeploymentRollout, RolloutStep } from '../../contract/object-details.ts'
import { DeploymentSync } from '../../control-plane/kube-controller-manager/controllers/deployment/deployment-sync.ts'
import { findNewReplicaSet } from '../../control-plane/kube-controller-manager/controllers/deployment/revisions.ts'
import {
  byAge,
  fenceposts,
  isRollingUpdate,
  replicasOf,
} from '../../control-plane/kube-controller-manager/controllers/deployment/rollout-plan.ts'
import {
  hasProgressDeadline,
  isComplete,
} from '../../control-plane/kube-controller-manager/controllers/deployment/status.ts'
import { parseTime } from '../../control-plane/kube-controller-manager/pod-state.ts'
import { epochMs } from '../../simulation/process-host.ts'
import { withHandsTied } from './dry-run.ts'
import { boundOf, ownedBy } from './owned.ts'
import { waitFor } from './waited-for.ts'

/** `objects` is every object in the API server at `nowMs` (Unix time). */
export async function deploymentRollout(
  deployment: Deployment,
  objects: readonly KubeObject[],
  nowMs: number,
): Promise<DeploymentRollout> {
  const { uid } = deployment.metadata
  const owned = ownedBy<ReplicaSet>(objects, 'ReplicaSet', uid).sort(byAge)
  const newest = findNewReplicaSet(deployment, owned)
  const { maxSurge, maxUnavailable } = fenceposts(deployment)
  const replicas = replicasOf(deployment)
  const rolling = deployment.spec.strategy?.rollingUpdate
  const deadline = deadlineOf(deployment)
  return {
    type: 'deployment',
    strategy: isRollingUpdate(deployment) ? 'RollingUpdate' : 'Recreate',
    replicas,
    maxSurge: boundOf(rolling?.maxSurge, replicas, maxSurge),
    maxUnavailable: boundOf(rolling?.maxUnavailable, replicas, maxUnavailable),
    maxPods: replicas + maxSurge,
    minAvailable: replicas - maxUnavailable,
    current: owned.reduce((sum, { status }) => sum + (status?.replicas ?? 0), 0),
    available: owned.reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0),
    next: await nextStep(deployment, owned, newest, objects, nowMs),
    ...(deadline ? { deadline } : {}),
  }
}

async function nextStep(
  deployment: Deployment,
  owned: readonly ReplicaSet[],
  newest: ReplicaSet | undefined,
  objects: readonly KubeObject[],
  nowMs: number,
): Promise<RolloutStep> {
  const podsOf = (uid: string) => ownedBy<Pod>(objects, 'Pod', uid)
  const { decisions, ...tools } = withHandsTied(nowMs)
  await new DeploymentSync({ ...tools, podsOf, wrote: () => undefined }, deployment, owned).run()
  if (decisions.length > 0) return { type: 'scale', changes: (decisions as readonly Scaling[]).map(changeOf) }
  const isDone = isComplete(deployment, deployment.status)
  if (deployment.spec.paused && !isDone) return { type: 'paused' }
  if (isDone) return { type: 'done' }
  const old = owned.filter((each) => each !== newest).flatMap(({ metadata }) => podsOf(metadata.uid ?? ''))
  if (!isRollingUpdate(deployment) && old.length > 0) return waitFor('gone', old, 0, nowMs)
  const fresh = newest ? podsOf(newest.metadata.uid ?? '') : []
  return waitFor('available', fresh, deployment.spec.minReadySeconds ?? 0, nowMs)
}

type Scaling = { readonly replicaSet: string; readonly from: number; readonly to: number }

function changeOf({ replicaSet, from, to }: Scaling) {
  return { name: replicaSet, from, to }
}

/** Undefined if no rollout is in progress or no deadline is set. */
function deadlineOf(deployment: Deployment): Deadline | undefined {
  const seconds = deployment.spec.progressDeadlineSeconds ?? 0
  const condition = findCondition(deployment.status, 'Progressing')
  if (!condition || !hasProgressDeadline(deployment) || deployment.spec.paused) return undefined
  if (condition.reason === 'NewReplicaSetAvailable') return undefined
  const atMs = parseTime(condition.lastUpdateTime) + seconds * 1000 - epochMs
  return { atMs, seconds, isPassed: condition.reason === 'ProgressDeadlineExceeded' }
}

// Ranks a ReplicaSet's pods for deletion when it scales down. Like ActivePodsWithRanks in
// pkg/controller/controller_utils.go.

import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { Host } from '#workers/simulation/host.ts'
import { isPodActive, parseTime, readySinceMs } from '../../pod-state.ts'

const deletionCost = 'controller.kubernetes.io/pod-deletion-cost'
const phaseOrder: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 }

/**
 * The `count` pods to delete. The criteria, in order:
 * 1. Unscheduled before scheduled.
 * 2. Pending before Unknown before Running.
 * 3. Not ready before ready.
 * 4. Lower deletion cost first.
 * 5. More `related` pods on the same node first. These are the pods of all ReplicaSets with the same owner.
 * 6. Ready for a shorter time first.
 * 7. More restarts first.
 * 8. Newer first.
 */
export function podsToDelete(pods: readonly Pod[], related: readonly Pod[], count: number, nowMs: number): Pod[] {
  if (count >= pods.length) return [...pods]
  const ranked = standingsOf(pods, related)
  ranked.sort((a, b) => compare(a, b, nowMs))
  return ranked.slice(0, count).map(({ pod }) => pod)
}

function standingsOf(pods: readonly Pod[], related: readonly Pod[]): Standing[] {
  const onNode = new Map<string, number>()
  for (const pod of related)
    if (isPodActive(pod)) onNode.set(pod.spec.nodeName ?? '', (onNode.get(pod.spec.nodeName ?? '') ?? 0) + 1)
  return pods.map((pod) => standingOf(pod, onNode.get(pod.spec.nodeName ?? '') ?? 0))
}

/**
 * The ranking depends on timing, so a replay deletes the pods that were deleted in the original run. A trial does so only where
 * nothing but their ages would decide.
 */
export function recordedVictims(
  { choices }: Host,
  owner: string,
  pods: readonly Pod[],
  related: readonly Pod[],
  ranked: readonly Pod[],
): Pod[] {
  const remaining = new Map([...ranked, ...pods].map((pod) => [pod.metadata.name, pod]))
  const isTie = (...names: string[]): boolean => {
    const [a, b] = standingsOf(
      names.flatMap((name) => remaining.get(name) ?? []),
      related,
    )
    return a !== undefined && b !== undefined && compareStates(a, b) === 0
  }
  return ranked.map((fallback) => {
    const [next = ''] = remaining.keys()
    const name = choices.choose('scale-down', owner, next, (recorded) =>
      choices.substitutions ? isTie(recorded, next) : remaining.has(recorded),
    )
    const victim = remaining.get(name) ?? fallback
    remaining.delete(name)
    return victim
  })
}

type Standing = ReturnType<typeof standingOf>

/** Precomputes the sort keys, because a sort compares each of thousands of pods many times. */
function standingOf(pod: Pod, neighbours: number) {
  return {
    pod,
    neighbours,
    uid: pod.metadata.uid ?? '',
    isScheduled: Boolean(pod.spec.nodeName),
    phase: phaseOrder[pod.status?.phase ?? ''] ?? 0,
    isReady: isPodReady(pod),
    cost: Number.parseInt(pod.metadata.annotations?.[deletionCost] ?? '0', 10) || 0,
    readySinceMs: readySinceMs(pod),
    restarts: maxRestarts(pod),
    createdMs: parseTime(pod.metadata.creationTimestamp),
  }
}

function compareStates(a: Standing, b: Standing): number {
  return (
    Number(a.isScheduled) - Number(b.isScheduled) ||
    a.phase - b.phase ||
    Number(a.isReady) - Number(b.isReady) ||
    a.cost - b.cost ||
    b.neighbours - a.neighbours
  )
}

/** Negative when `a` is to be deleted before `b`. */
function compare(a: Standing, b: Standing, nowMs: number): number {
  return (
    compareStates(a, b) ||
    compareAges(a.readySinceMs, b.readySinceMs, a, b, nowMs) ||
    b.restarts.regular - a.restarts.regular ||
    b.restarts.sidecar - a.restarts.sidecar ||
    compareAges(a.createdMs, b.createdMs, a, b, nowMs)
  )
}

/**
 * Compares ages on a logarithmic scale (powers of two of nanoseconds), so that scaling down does not always remove the
 * newest pods of a rollout. Within one bucket the UID decides, which is effectively random.
 */
function compareAges(
  a: number | undefined,
  b: number | undefined,
  podA: Standing,
  podB: Standing,
  nowMs: number,
): number {
  if (a === undefined || b === undefined || a === b) return 0
  return magnitude(nowMs - a) - magnitude(nowMs - b) || (podA.uid < podB.uid ? -1 : 1)
}

function magnitude(ageMs: number): number {
  return ageMs > 0 ? Math.floor(Math.log2(ageMs * 1e6)) : -1
}

/** The highest restart count among a pod's regular containers, and among its sidecars. */
function maxRestarts(pod: Pod): { regular: number; sidecar: number } {
  const most = (counts: readonly number[]) => counts.reduce((max, count) => Math.max(max, count), 0)
  const sidecars = new Set(
    (pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always').map(({ name }) => name),
  )
  return {
    regular: most((pod.status?.containerStatuses ?? []).map(({ restartCount }) => restartCount)),
    sidecar: most(
      (pod.status?.initContainerStatuses ?? [])
        .filter(({ name }) => sidecars.has(name))
        .map(({ restartCount }) => restartCount),
    ),
  }
}

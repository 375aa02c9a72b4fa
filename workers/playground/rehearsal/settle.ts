// Decides when waiting longer would change nothing. A slow start is waited for, and a crash loop is given time to show.

import { controllerOf } from '../../apimachinery/object.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { Playground } from '../playground.ts'
import { Application } from './application.ts'
import { diskHeldElsewhere } from './volumes.ts'

export type LiveRun = {
  readonly playground: Playground
  readonly simulation: Simulation
  /** Makes a wait in progress throw. */
  readonly isCanceled: () => boolean
}

type Wait = {
  readonly pods: () => readonly Pod[]
  readonly isDone: () => boolean
  /** How long to go on after the last change, if no pod is starting or stopping. */
  readonly quietMs: () => number
}

const pollMs = 1000
/** A Deployment's default progress deadline. */
const startLimitMs = 600_000
const waitLimitMs = 3_600_000
const crashLoopRestarts = 3
/** How long a new application is watched after its last change. */
const observationMs = 180_000

/** Runs until the pods of every namespace have stopped changing, and their liveness probes have had time to fail. */
export async function settle(run: LiveRun): Promise<void> {
  const application = new Application(run.simulation, '*')
  // A CronJob's pods come and go forever.
  const isScheduled = (pod: Pod): boolean =>
    /^Job\/.*-\d{8}$/.test(`${controllerOf(pod)?.kind}/${controllerOf(pod)?.name}`)
  const pods = (): readonly Pod[] => application.pods().filter((pod) => !isScheduled(pod))
  const quietMs = (): number =>
    pods().reduce((ms, pod) => Math.max(ms, probeDelayMs(pod, 'livenessProbe') + 60_000), observationMs)
  await waitForPods(run, { pods, isDone: () => false, quietMs })
}

/** False if the pods stopped making progress first. */
export async function waitForPods(run: LiveRun, { pods, isDone, quietMs }: Wait): Promise<boolean> {
  const { agenda } = run.simulation
  let [state, changedAtMs, nextPollMs, result] = ['', agenda.nowMs, agenda.nowMs + pollMs, false]
  let [patienceMs, isStale] = [0, true]
  const unsubscribe = run.playground.watchTrace((record) => {
    isStale ||= record.type === 'write' && (record.ref.kind === 'Pod' || record.ref.kind === 'VolumeAttachment')
  })
  const isOver = (): boolean => {
    nextPollMs = agenda.nowMs + pollMs
    result = isDone()
    const now = isStale ? pods() : undefined
    const latest = now?.map(stateOf).join() ?? state
    if (now) patienceMs = now.reduce((ms, pod) => Math.max(ms, transitionMs(run, pod)), quietMs())
    if (latest !== state) [state, changedAtMs] = [latest, agenda.nowMs]
    isStale = false
    return result || agenda.nowMs - changedAtMs > patienceMs
  }
  let hasEnded = false
  await run.playground.runUntil(agenda.nowMs + waitLimitMs, () => {
    hasEnded ||= run.isCanceled() || (agenda.nowMs >= nextPollMs && isOver())
    return hasEnded
  })
  unsubscribe()
  if (run.isCanceled()) throw new Error('canceled')
  return result
}

/** Another round of a crash loop is no progress. */
function stateOf(pod: Pod): string {
  const { metadata, spec } = pod
  const restarts = restartsOf(pod)
  const life = restarts >= crashLoopRestarts ? 'looping' : [restarts, isPodReady(pod)]
  return [metadata.uid, spec.nodeName, metadata.deletionTimestamp, life].join()
}

/** The longest that the pod may still need to start or stop; 0 if it is ready, or waits for something that will not come. */
function transitionMs({ simulation }: LiveRun, pod: Pod): number {
  const { metadata, spec } = pod
  if (metadata.deletionTimestamp) return ((metadata.deletionGracePeriodSeconds ?? 0) + 10) * 1000
  const isBlocked = statusesOf(pod).some(({ state }) => /Image|Config/.test(state?.waiting?.reason ?? ''))
  if (!spec.nodeName || isPodReady(pod) || isBlocked || restartsOf(pod) >= crashLoopRestarts) return 0
  if (diskHeldElsewhere(simulation, pod)) return 0
  return Math.max(startLimitMs, probeDelayMs(pod, 'startupProbe') + probeDelayMs(pod, 'readinessProbe') + 60_000)
}

/** The time from a container's start until a probe that always fails has reached its threshold. */
function probeDelayMs({ spec }: Pod, type: 'startupProbe' | 'readinessProbe' | 'livenessProbe'): number {
  const delays = spec.containers
    .flatMap((container) => container[type] ?? [])
    .map(
      ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }) =>
        initialDelaySeconds + periodSeconds * failureThreshold,
    )
  return Math.max(0, ...delays) * 1000
}

function statusesOf({ status }: Pod): NonNullable<NonNullable<Pod['status']>['containerStatuses']> {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
}

function restartsOf(pod: Pod): number {
  return Math.max(0, ...statusesOf(pod).map(({ restartCount }) => restartCount))
}

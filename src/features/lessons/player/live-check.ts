// Repeats a page's check while the learner works. Each run is a recorded input, so an idle page runs few.
import { isTeaching } from '../../../../lesson/lesson-kind.ts'
import type { CheckResult, Lesson } from '../../../../workers/contract/lesson.ts'
import { keepRun, lessonApi, onInput } from '../../../bridge/commands.ts'
import { currentCluster, onFrame, type ReadonlyMirror } from '../../../state/cluster-store.ts'
import { usePlayback } from '../../../state/playback.ts'
import { pauseUntilInput } from './pause-until-input.ts'
import { reveal, updateAttempt, usePlayer } from './player-store.ts'

/** In real time. */
const minGapMs = 700
const stalledMs = 1500
/** In virtual time: the gap is a tenth of the time since something last changed, within these bounds. */
const gapMs = { min: 1000, max: 60_000 }
/** A cluster is given this long to react to an input, and a pod this long to start, before a condition counts as unmet. */
const graceMs = { input: 10_000, pod: 120_000 }

export function recordResult(page: number, result: CheckResult): void {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !attempt) return
  usePlayer.setState(({ results }) => ({ results: { ...results, [page]: result } }))
  // A check that cannot run here must not block the way on.
  if (!(result.isPassed || result.needs) || attempt.passed.includes(page)) return
  updateAttempt(({ passed }) => ({ passed: [...passed, page] }))
  const isLastCheck = !lesson.pages.slice(page + 1).some(({ verify }) => verify)
  if (result.isPassed && isLastCheck && attempt.exam !== 'running') reveal()
  const isHeld = isTeaching(lesson) && usePlayback.getState().hasTraffic
  void (isHeld ? holdPicture(page) : keepRun()).catch(() => undefined)
}

/** The failures that the explanation is about would scroll off the strip while it is read. A command may finish first. */
async function holdPicture(page: number): Promise<void> {
  const { sessionId } = usePlayer.getState()
  for (let attempts = 0; attempts < 10; attempts++) {
    const command = (await keepRun()).inputs.findLast((input) => input.type === 'exec')
    const player = usePlayer.getState()
    if (player.sessionId !== sessionId || player.attempt?.page !== page || !player.attempt.passed.includes(page)) return
    if (!command || command.result !== undefined || /^ssh \S+$/.test(command.line)) return pauseUntilInput()
    await new Promise((resolve) => setTimeout(resolve, minGapMs))
  }
}

/** Returns the function that stops it. */
export function startLiveCheck(lesson: Lesson, page: number, sinceMs: number): () => void {
  if (!lesson.repeatsChecks) return () => undefined
  let isStopped = false
  let isRunning = false
  let last = { atMs: Number.NEGATIVE_INFINITY, wallMs: 0 }
  let inputMs = Number.NEGATIVE_INFINITY
  let change = { pods: '', atMs: currentCluster().nowMs }
  const isWanted = (): boolean => {
    const { attempt, results, activity } = usePlayer.getState()
    const { isPast, isAhead } = usePlayback.getState()
    if (isStopped || isPast || isAhead || activity !== 'idle' || !attempt || attempt.passed.includes(page)) return false
    return isTeaching(lesson) || (attempt.exam === undefined && results[page] !== undefined)
  }
  const poll = async (cluster: ReadonlyMirror): Promise<void> => {
    if (isRunning || performance.now() - last.wallMs < minGapMs || !isWanted()) return
    const { nowMs } = cluster
    const pods = podsOf(cluster)
      .map(({ uid, record }) => `${uid} ${record}`)
      .join()
    if (pods !== change.pods) change = { pods, atMs: nowMs }
    last.wallMs = performance.now()
    const isSettling = nowMs - inputMs < graceMs.input || hasChangingPods(cluster, sinceMs)
    usePlayer.setState({ isSettling })
    const quietMs = nowMs - Math.max(change.atMs, inputMs)
    if (nowMs - last.atMs < Math.min(gapMs.max, Math.max(gapMs.min, quietMs / 10))) return
    isRunning = true
    // A walkthrough holds virtual time, and with it the check.
    const timer = setTimeout(() => isWanted() && usePlayer.setState({ isStalled: true }), stalledMs)
    // The learner may go back in time or reset the step meanwhile. A later run then follows.
    const result = await lessonApi()
      .pollPage(lesson, page, sinceMs)
      .catch(() => undefined)
    last = { atMs: nowMs, wallMs: performance.now() }
    isRunning = false
    clearTimeout(timer)
    if (!isStopped) usePlayer.setState({ isStalled: false })
    if (result && isWanted()) recordResult(page, result)
  }
  const stops = [
    onFrame((cluster) => void poll(cluster)),
    onInput(() => {
      inputMs = currentCluster().nowMs
      usePlayer.setState({ hasActed: true, isSettling: true })
    }),
  ]
  void poll(currentCluster())
  return () => {
    isStopped = true
    for (const stop of stops) stop()
  }
}

function podsOf({ byPlural, objects }: ReadonlyMirror) {
  return (byPlural.get('pods') ?? []).flatMap((uid) => objects.get(uid) ?? [])
}

function hasChangingPods(cluster: ReadonlyMirror, sinceMs: number): boolean {
  const { nowMs } = cluster
  return podsOf(cluster).some(({ pod, createdAtMs, goneAtMs }) => {
    if (goneAtMs !== undefined) return nowMs < goneAtMs
    const isStarting = pod?.look === 'creating' || pod?.look === 'running'
    return isStarting && createdAtMs >= sinceMs && nowMs - createdAtMs < graceMs.pod
  })
}

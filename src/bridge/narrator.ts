// Picks what is worth a sentence: the newest of what a person set off, and while time stands, of whatever the last step
// brought. It asks for few records and leaves each sentence time to be read.
import type { CauseStep } from '../../workers/contract/causes.ts'
import type { TraceLine } from '../../workers/contract/views.ts'
import { currentCluster, onFrame, type ReadonlyMirror } from '../state/cluster/cluster-store.ts'
import { fallSilent, narrate, useNarration } from '../state/narration/narration.ts'
import { isVisibleStep } from '../state/narration/visible-steps.ts'
import { useWalkthrough } from '../state/narration/walkthrough.ts'
import { usePreferences } from '../state/preferences.ts'
import { usePlayback } from '../state/time/playback.ts'
import { useStepKind } from '../state/time/step-goal.ts'
import { describeRecord } from './commands.ts'

/** A sentence stays at least so long, in real ms. */
const readableMs = 1100
/** So many records at most are asked about for one sentence. */
const mostAsked = 8
const mostLooked = 200
/** What is longer ago than this, in virtual ms, does not explain a moment that one looks at. */
const presentMs = 1500

/** Tells as long as the page lives; returns a function that ends it. */
export function startNarrator(): () => void {
  let lastId = currentCluster().trace.at(-1)?.id ?? 0
  let { frame, nowMs } = currentCluster()
  let isAsking = false
  let quietUntilMs = 0
  const look = async () => {
    const lines = candidates(currentCluster(), lastId)
    lastId = currentCluster().trace.at(-1)?.id ?? lastId
    for (const line of lines.slice(0, mostAsked)) {
      const step = await describeRecord(line.id)
      if (!step || !isVisibleStep(step, usePreferences.getState().depth) || isCoveredByList(step)) continue
      // Another moment may be shown by now.
      if (!isPresent(step, currentCluster())) return
      narrate(step)
      quietUntilMs = performance.now() + readableMs
      return
    }
  }
  return onFrame((cluster) => {
    // Another run, or a look back: what was told is no longer what is seen.
    if (cluster.frame < frame || cluster.nowMs < nowMs) {
      fallSilent()
      lastId = cluster.trace.at(-1)?.id ?? 0
    }
    frame = cluster.frame
    nowMs = cluster.nowMs
    const isPaused = !usePlayback.getState().playing
    // Who runs ahead leaves behind what was told.
    if (cluster.goalMs !== undefined && useNarration.getState().steps.length > 0) fallSilent()
    if (isAsking || (performance.now() < quietUntilMs && !isPaused)) return
    if ((cluster.trace.at(-1)?.id ?? 0) <= lastId) return
    isAsking = true
    look()
      .catch(() => undefined)
      .finally(() => {
        isAsking = false
      })
  })
}

/** A step list follows one pod. Narrating the rest of its action would interleave the others, so only failures are. */
function isCoveredByList({ root, fact: { key, values } }: CauseStep): boolean {
  const { lists, isStarting, application } = useWalkthrough.getState().view
  // The map shows what becomes of an application.
  if (root === application?.id && usePlayback.getState().playing) return true
  // The write that starts a list can arrive before the list does.
  if (isStarting && key === 'created' && /^(Pod|Deployment)$|Set$|Job$/.test(String(values['kind']))) return true
  const list = lists.find(({ id }) => id === root)
  const isCrash = list?.kind === 'pod' && key === 'exited' && values['exitCode'] !== 0
  if (!list || isCrash || key === 'pull-failed' || key === 'unschedulable') return false
  return usePlayback.getState().playing || useStepKind.getState().kind === 'walkthrough'
}

function isPresent({ atMs }: { readonly atMs: number }, { nowMs, rate }: ReadonlyMirror): boolean {
  return atMs <= nowMs && nowMs - atMs <= Math.max(presentMs, rate * 3 * readableMs)
}

/** Newest first. What the cluster does of its own accord is told only when it is stepped through. */
function candidates(cluster: ReadonlyMirror, lastId: number): readonly TraceLine[] {
  const isPaused = !usePlayback.getState().playing
  const { trace } = cluster
  const found: TraceLine[] = []
  for (let i = trace.length - 1; i >= Math.max(0, trace.length - mostLooked); i--) {
    const line = trace[i]
    if (!line || line.id <= lastId || !isPresent(line, cluster)) break
    // The traffic strip reports generated requests.
    if (line.type === 'message' && /\/(visitors|traffic-client)\b/.test(line.text)) continue
    if (line.root !== 0 || isPaused) found.push(line)
  }
  return found
}

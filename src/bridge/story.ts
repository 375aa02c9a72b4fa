// Mirrors the worker's step lists and node outages into the stores, and moves between steps.

import type { StoryMove, StoryView } from '../../workers/contract/story.ts'
import { currentCluster, onRefresh } from '../state/cluster/cluster-store.ts'
import { currentAudience, rememberExplained } from '../state/narration/audience.ts'
import { setSpotlight } from '../state/narration/spotlight.ts'
import { noStory, reportFailedMove, showStory, useStory } from '../state/narration/story.ts'
import { usePlayback } from '../state/time/playback.ts'
import { stepGoal, useStepKind } from '../state/time/step-goal.ts'
import { useWelcome, welcomeSteps } from '../state/welcome.ts'
import * as commands from './commands.ts'

const pollMs = 200

let subscribers = 0
let unsubscribe: (() => void) | undefined
let isScheduled = false

/** Keeps the stores current until the returned function is called. */
export function followStory(): () => void {
  if (subscribers++ === 0) unsubscribe = onRefresh(scheduleRefresh)
  scheduleRefresh()
  return () => {
    if (--subscribers === 0) unsubscribe?.()
  }
}

function scheduleRefresh(): void {
  if (currentCluster().frame <= 1) show(noStory)
  if (isScheduled) return
  isScheduled = true
  setTimeout(() => {
    isScheduled = false
    // The worker may be restarting; its first frame asks again.
    refreshStory().catch(() => undefined)
  }, pollMs)
}

export async function refreshStory(): Promise<StoryView> {
  const view = await commands.story(currentAudience())
  show(view)
  return view
}

function show(view: StoryView): void {
  const before = useStory.getState().view
  if (JSON.stringify(view) === JSON.stringify(before)) return
  // Unchanged outages keep their identity, so that their cards do not render at each step.
  showStory(
    JSON.stringify(view.outages) === JSON.stringify(before.outages) ? { ...view, outages: before.outages } : view,
  )
  if (view.known && view.known.length !== before.known?.length) rememberExplained(view.known)
  const { current } = view
  // A step without a caption of its own lights nothing new.
  const isWelcome = useWelcome.getState().stage === 'deleting'
  const step = current?.steps.findLast(
    ({ key }, at) => at <= current.index && (!isWelcome || welcomeSteps.includes(key)),
  )
  setSpotlight('step', (current?.isSpotlit && step?.spotlight) || [])
}

export async function moveStory(move: StoryMove): Promise<boolean> {
  const hasMoved = await commands.moveStory(move)
  const { current } = await refreshStory()
  if (hasMoved || !current) return hasMoved
  const isStalled = move.type === 'next' && !current.isDone
  const isExpired = move.type === 'go' || move.type === 'explain' || (move.type === 'back' && current.index > 0)
  if (isStalled || isExpired) reportFailedMove(isStalled ? 'stalled' : 'expired')
  return false
}

/** Goes to the next step of a list, or where there is none, to the next message. Other "Step by" settings apply as chosen. */
export function stepForward(): Promise<boolean> {
  return isByList() ? moveStory({ type: 'next', orMessage: true }) : commands.step(stepGoal())
}

export function stepBackward(): Promise<boolean> {
  return isByList() ? moveStory({ type: 'back', orMessage: true }) : commands.stepBack(stepGoal())
}

function isByList(): boolean {
  return useStepKind.getState().kind === 'story'
}

/** Leaves the steps and lets the cluster run on from the present. */
export async function resumeCluster(): Promise<void> {
  if (usePlayback.getState().isPast) await commands.seek(currentCluster().headMs)
  await commands.play()
}

/** Like `resumeCluster`, and also skips the rest of a story that is playing. */
export async function showNow(): Promise<void> {
  await moveStory({ type: 'skip' })
  await resumeCluster()
}

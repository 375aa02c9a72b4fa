// Moves to any step of the open lesson, for a step's number, Next, Skip, Cancel and the browser's Back.
import { pageOfStep, stepOfPage } from '#common/lesson/step-number.ts'
import { useSession } from '#src/state/storage/session.ts'
import { whenState } from '#src/state/when-state.ts'
import { assignedSeed } from '../homework/assignment-store.ts'
import { attemptForStep } from './attempt-for-step.ts'
import { dispatch } from './driver.ts'
import { endLookup, isLookedUp } from './lookup.ts'
import { openPage } from './page-actions.ts'
import { startLesson } from './player.ts'
import { type Player, usePlayer } from './player-store.ts'
import { reportFailure } from './run-control.ts'
import { editsToCarry } from './step-file.ts'
import { applyRequest } from './step-request.ts'
import { loadAttempt } from './stored-attempt.ts'

export function enterStep(step: number | string): Promise<void> {
  return move(step, (keepsOrder) => applyRequest({ step, keepsOrder }))
}

/** The learner may have done the next page, or one after it, before this one. */
export async function nextStep(): Promise<void> {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !attempt) return
  const page = attempt.page + 1
  if (attempt.group === undefined && !attempt.entries[page]?.skip) openPage(page)
  else await move(stepOfPage(lesson, page), () => openPage(page))
}

/** Homework goes on without the step's solution, which the student may not be allowed to see. */
export async function skipStep(): Promise<void> {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !attempt) return
  const step = stepOfPage(lesson, attempt.page + 1)
  await move(step, (keepsOrder) => (keepsOrder ? openPage(attempt.page + 1) : applyRequest({ step, keepsOrder })))
}

/** Stops preparing a step, and returns to the one that the learner came from. */
export async function cancelSkip(): Promise<void> {
  const { lesson, attempt } = usePlayer.getState()
  if (lesson && attempt?.skipFrom !== undefined)
    await move(stepOfPage(lesson, attempt.skipFrom), () => void dispatch({ type: 'cancel-skip' }))
}

/** For Back and Forward, which may have only just reopened the lesson's session. */
export async function returnToStep(step: number | string, isLookup: boolean): Promise<void> {
  const attempt = loadAttempt(useSession.getState().id)
  if (!attempt || !(await whenPlayer(({ lesson, activity }) => lesson !== undefined || activity === 'idle'))) return
  if (!isLookup) endLookup(attempt.key)
  await enterStep(step)
}

/** Calls `stay` if the step is in the open attempt, with whether that is homework or an exam. */
async function move(step: number | string, stay: (keepsOrder: boolean) => void): Promise<void> {
  const { lesson, attempt, sessionId } = usePlayer.getState()
  if (!lesson || !attempt) return
  const { key, seed, exam, isTalk } = attempt
  const keepsOrder = exam !== undefined || (await assignedSeed(key, seed)) !== undefined
  const from = { sessionId, attempt }
  const target = keepsOrder || isTalk ? from : await attemptForStep(lesson, from, step)
  if (usePlayer.getState().sessionId !== sessionId) return
  if (target === from) return stay(keepsOrder)
  const page = pageOfStep(lesson, step) ?? 0
  const carry = !target && page > attempt.page ? editsToCarry(lesson) : undefined
  await startLesson(key, { seed, step, isLookup: isLookedUp(key) })
  if (carry)
    whenPlayer(({ entered }) => entered === page)
      .then((isThere) => (isThere ? carry(page) : undefined))
      .catch(reportFailure)
}

/** Waits for the player of the open session. False if another session opens first. */
async function whenPlayer(holds: (player: Player) => boolean): Promise<boolean> {
  const { id } = useSession.getState()
  const isLeft = (): boolean => id !== useSession.getState().id
  const isOver = (player: Player): boolean => isLeft() || (player.sessionId === id && holds(player))
  await whenState(usePlayer, isOver, new AbortController().signal)
  return !isLeft()
}

// Opens any step of the open lesson, for a link, a step's number and Skip.
import { nearestStep, pageOfStep } from '#common/lesson/step-number.ts'
import { assignedSeed } from '../homework/assignment-store.ts'
import { dispatch } from './driver.ts'
import { openPage, skipTo } from './page-actions.ts'
import { refuseStep, requestSlide, usePlayer } from './player-store.ts'

export type StepRequest = {
  readonly step: number | string
  /** Whether the attempt is homework. */
  readonly keepsOrder: boolean
  /** A learning platform says that the earlier steps were finished on another computer. */
  readonly isResumed?: boolean | undefined
}

export async function enterStep(step: number): Promise<void> {
  const keepsOrder = await isInOrder()
  if (keepsOrder !== undefined) applyRequest({ step, keepsOrder })
}

/** Homework goes on without the step's solution, which the student may not be allowed to see. */
export async function skipStep(): Promise<void> {
  const keepsOrder = await isInOrder()
  const { attempt } = usePlayer.getState()
  if (attempt && keepsOrder !== undefined) (keepsOrder ? openPage : skipTo)(attempt.page + 1)
}

/** Changes the attempt's page at once. The cluster follows. */
export function applyRequest({ step, keepsOrder, isResumed = false }: StepRequest): void {
  const { lesson, attempt } = usePlayer.getState()
  if (!lesson || !attempt) return
  const page = pageOfStep(lesson, step)
  refuseStep(undefined)
  if (page === undefined) refuseStep({ type: 'unknown', step, nearest: nearestStep(lesson, Number(step)) })
  else if (attempt.isTalk) requestSlide(page)
  else if (page === attempt.page) return
  else if (page < Math.max(1, attempt.entries.length)) openPage(page)
  else if (!keepsOrder || isResumed) {
    if (isResumed) void dispatch({ type: 'done-elsewhere', untilPage: page })
    skipTo(page)
  } else if (page === attempt.entries.length && attempt.passed.includes(page - 1)) openPage(page)
  else refuseStep({ type: 'order' })
}

/** Undefined if the lesson has been left meanwhile. */
async function isInOrder(): Promise<boolean | undefined> {
  const { attempt, sessionId } = usePlayer.getState()
  if (!attempt) return undefined
  const keepsOrder = attempt.exam !== undefined || (await assignedSeed(attempt.key, attempt.seed)) !== undefined
  return usePlayer.getState().sessionId === sessionId ? keepsOrder : undefined
}

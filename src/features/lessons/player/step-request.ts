// Opens a step in the open attempt. attempt-for-step.ts decides whether that is the right one.
import { nearestStep, pageOfStep } from '#common/lesson/step-number.ts'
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
    if (isResumed) void dispatch({ type: 'done-elsewhere', pages: [...Array(page).keys()] })
    skipTo(page)
  } else if (page === attempt.entries.length && attempt.passed.includes(page - 1)) openPage(page)
  else refuseStep({ type: 'order' })
}

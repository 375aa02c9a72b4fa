// Keeps the learner's place in the course while they look something up in a lesson.
import { type Attempt, isDone } from '#common/lesson/engine/attempt.ts'
import { stepOfPage } from '#common/lesson/step-number.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { updateProgress, useProgress } from '../catalog/progress.ts'

/** `saved` is the attempt that is about to open. */
export function beginLookup(key: string, lesson: Lesson, saved: Attempt | undefined): void {
  const progress = useProgress.getState()[key]
  if (progress?.beforeLookup) return
  const beforeLookup = { page: saved?.page ?? 0, updatedAtMs: progress?.updatedAtMs }
  updateProgress(key, { total: progress?.total ?? lesson.pages.length, beforeLookup })
}

export function isLookedUp(key: string): boolean {
  return useProgress.getState()[key]?.beforeLookup !== undefined
}

/** The step at which the learner goes on, if a look-up has led away from it. */
export function stepBeforeLookup(key: string, lesson: Lesson, saved: Attempt | undefined): number | undefined {
  const before = useProgress.getState()[key]?.beforeLookup
  const page = lesson.pages.findIndex((_, at) => before && saved && at >= before.page && !isDone(lesson, saved, at))
  return page < 0 ? undefined : stepOfPage(lesson, page)
}

export function endLookup(key: string): void {
  if (isLookedUp(key)) updateProgress(key, { beforeLookup: undefined })
}

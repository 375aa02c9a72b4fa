import type { Problem } from '#workers/contract/problems.ts'
import type { ViewResult } from '#workers/contract/view-models/view-result.ts'
import { useLesson } from '../../state/lessons/lesson.ts'

/** Undefined where finding the fault is the task. */
export function useVisibleProblems(result: ViewResult | undefined): readonly Problem[] | undefined {
  return useLesson(({ hidesProblems }) => hidesProblems) ? undefined : result?.problems
}

/** Where the learner is to find the cause, a view says no more than `kubectl get` does. */
export function useHidesCause(): boolean {
  return useLesson(({ hidesProblems, captions }) => hidesProblems && captions?.isShown === false)
}

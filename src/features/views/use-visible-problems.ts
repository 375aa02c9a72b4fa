import type { Problem } from '#workers/contract/problems.ts'
import type { ViewResult } from '#workers/contract/view-models/view-result.ts'
import { useLesson } from '../../state/lessons/lesson.ts'

/** Undefined where finding the fault is the task. */
export function useVisibleProblems(result: ViewResult | undefined): readonly Problem[] | undefined {
  return useLesson(({ hidesProblems }) => hidesProblems) ? undefined : result?.problems
}

import type { LessonPage, LessonScript } from '../contract/lesson.ts'
import { snapshotScript } from './script-helpers.ts'

/** The current edition's check for a page of an earlier one, unless it compares with another snapshot than the set-up took. */
export function currentCheck(page: LessonPage | undefined): LessonScript | undefined {
  const { verify, currentVerify } = page ?? {}
  if (!verify || !currentVerify) return undefined
  return snapshotScript(verify.text) === snapshotScript(currentVerify.text) ? currentVerify : undefined
}

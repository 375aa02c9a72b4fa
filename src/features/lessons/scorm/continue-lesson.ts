import { stepInLink } from '#common/lesson/step-number.ts'
import { startLesson } from '../player/player.ts'
import { progressElsewhere } from './lms-report.ts'

/** Opens an assignment's lesson at the student's next step, also if only the LMS knows of the earlier ones. */
export async function continueLesson(item: string, key: string, seed: number): Promise<void> {
  const target = await progressElsewhere(item, seed)
  return startLesson(key, { seed, ...(target && { step: stepInLink(target.lesson, target.page), isResumed: true }) })
}

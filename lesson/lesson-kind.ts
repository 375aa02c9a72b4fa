import type { Lesson } from '../workers/contract/lesson.ts'

/** A teaching lesson repeats its checks from the start. The conditions of a task would give its answer away. */
export function isTeaching({ repeatsChecks, domain, isTroubleshooting }: Lesson): boolean {
  return repeatsChecks && domain === undefined && !isTroubleshooting
}

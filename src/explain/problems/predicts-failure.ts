import type { Problem } from '#workers/contract/problems.ts'

/** Whether a note says that something would fail on a real cluster, and not only what is unknown or retired. */
export function predictsFailure({ cause }: Pick<Problem, 'cause'>): boolean {
  return !['guessed-version', 'optional-host', 'retired-software'].includes(cause)
}

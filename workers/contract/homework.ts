// The verification of a student's hand-in by replay.
import type { Lesson } from './lesson.ts'
import type { Recording } from './recording.ts'

/** A page's set-up lies in the inputs from `from` up to `to`, which is excluded. */
export type SetUpRange = { readonly from: number; readonly to: number; readonly readyAtMs: number }

/** One branch of an attempt. */
export type AttemptRun = {
  /** Has no checkpoint. */
  readonly recording: Recording
  /** By page, for the pages that were set up in this branch. */
  readonly setUps: readonly SetUpRange[]
  /** Set for the branch that keeps this page's run, because the next page started again from the same moment. */
  readonly page?: number | undefined
  /** A replay from boot may differ, because the run continued from a checkpoint or its end was not stored. */
  readonly isInexact?: boolean | undefined
}

/**
 * Why a replay says nothing about a result that it did not reach.
 * - `scripts`: the recording's cluster, set-up or hidden scripts are not those of the teacher's copy.
 * - `diverged`: the replay did not go as the recording did.
 * - `unsupported`: the check needs something that the simulation lacks.
 * - `damaged`: the recordings could not be read.
 */
export type ReplayDoubt = 'scripts' | 'diverged' | 'unsupported' | 'damaged'

export type ReplayFindings = {
  /** By page of the work's edition: the best score that the teacher's check gave. */
  readonly scores: readonly number[]
  readonly doubt?: ReplayDoubt | undefined
  /** The claimed pages that no recording even opens. No release writes such a file. */
  readonly absentPages?: readonly number[]
  /** By page, for those that pass only in an earlier edition: its release. */
  readonly passesOnlyIn?: Readonly<Record<number, string>>
}

export type HomeworkApi = {
  /** Replays packed runs from boot, each in a cluster of its own, until every page has reached the score that `claims` has for it. */
  verifyRuns(lesson: Lesson, packedRuns: string, claims: readonly number[]): Promise<ReplayFindings>
}

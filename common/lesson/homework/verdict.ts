// Compares the score that a student reports with the one that a replay reached.
import type { ReplayDoubt, ReplayFindings } from '#workers/contract/homework.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import { pickEdition } from '../editions/pick-edition.ts'
import type { LessonWork } from './hand-in.ts'
import { readableRuns } from './packed-runs.ts'

/** `release` and `revision` mean an earlier one than the teacher's. */
export type Doubt =
  | ReplayDoubt
  | 'release'
  | 'revision'
  | 'later-release'
  | 'later-revision'
  | 'no-copy'
  | 'no-recording'
  | 'timeout'
  | 'crashed'

/** What became of the replay of one lesson of one student. */
export type Verification = Omit<ReplayFindings, 'doubt'> & { readonly doubt?: Doubt | undefined }

/** `none`: the step has no check, or the student reports no credit for it. */
export type Verdict =
  | { readonly type: 'none' | 'pending' }
  | { readonly type: 'verified'; readonly onlyIn?: string | undefined }
  | { readonly type: 'edited'; readonly score: number }
  | { readonly type: 'unverified'; readonly doubt: Doubt }

const tolerance = 1e-9

export function reaches(score: number | undefined, claim: number): boolean {
  return (score ?? 0) >= claim - tolerance
}

/** By page of the work's edition: the score that a replay has to reach. */
export function claimsOf(lesson: Lesson, { steps, runs }: LessonWork): number[] {
  const { pages } = lesson.earlierEditions ? pickEdition(lesson, { run: readableRuns(runs)[0] }) : lesson
  return pages.map(({ verify }, page) => (verify ? (steps.find((step) => step.page === page)?.score ?? 0) : 0))
}

export function isOutdatedDoubt(doubt: Doubt): boolean {
  return doubt === 'release' || doubt === 'revision'
}

/**
 * Another release or revision may explain what a replay does not reach, but not a damaged recording. An order is negative if the
 * file's is the earlier one. Anyone can edit both, so they never change the scores.
 */
export function withVersionDoubt(findings: ReplayFindings, releaseOrder: number, revisionOrder: number): Verification {
  if (findings.doubt === 'damaged') return findings
  if (releaseOrder > 0) return { ...findings, doubt: 'later-release' }
  if (revisionOrder > 0) return { ...findings, doubt: 'later-revision' }
  if (revisionOrder < 0) return { ...findings, doubt: 'revision' }
  return releaseOrder < 0 ? { ...findings, doubt: 'release' } : findings
}

export function verdictOf(page: number, claim: number, verification: Verification | undefined): Verdict {
  if (claim === 0) return { type: 'none' }
  if (!verification) return { type: 'pending' }
  const { scores, doubt, absentPages, passesOnlyIn } = verification
  if (reaches(scores[page], claim)) return { type: 'verified', onlyIn: passesOnlyIn?.[page] }
  return doubt && !absentPages?.includes(page)
    ? { type: 'unverified', doubt }
    : { type: 'edited', score: scores[page] ?? 0 }
}

// Compares the score that a student reports with the one that a replay reached.
import type { ReplayDoubt, ReplayFindings } from '../../workers/contract/homework.ts'
import type { Lesson } from '../../workers/contract/lesson.ts'
import type { LessonWork } from './hand-in.ts'

export type Doubt = ReplayDoubt | 'release' | 'revision' | 'no-copy' | 'no-recording' | 'timeout' | 'crashed'

/** What became of the replay of one lesson of one student. */
export type Verification = Omit<ReplayFindings, 'doubt'> & { readonly doubt?: Doubt | undefined }

/** `none`: the step has no check, or the student reports no credit for it. */
export type Verdict =
  | { readonly type: 'none' | 'pending' | 'verified' }
  | { readonly type: 'edited'; readonly score: number }
  | { readonly type: 'unverified'; readonly doubt: Doubt }

const tolerance = 1e-9

export function reaches(score: number | undefined, claim: number): boolean {
  return (score ?? 0) >= claim - tolerance
}

/** By page of the teacher's copy: the score that a replay has to reach. */
export function claimsOf({ pages }: Lesson, { steps }: LessonWork): number[] {
  return pages.map(({ verify }, page) => (verify ? (steps.find((step) => step.page === page)?.score ?? 0) : 0))
}

/** Another revision or release explains whatever a replay does not reach. */
export function withVersionDoubt(
  findings: ReplayFindings,
  isSameRelease: boolean,
  isSameRevision: boolean,
): Verification {
  const doubt = isSameRevision ? (isSameRelease ? findings.doubt : 'release') : 'revision'
  return { ...findings, doubt }
}

export function verdictOf(page: number, claim: number, verification: Verification | undefined): Verdict {
  if (claim === 0) return { type: 'none' }
  if (!verification) return { type: 'pending' }
  const { scores, doubt } = verification
  if (reaches(scores[page], claim)) return { type: 'verified' }
  return doubt ? { type: 'unverified', doubt } : { type: 'edited', score: scores[page] ?? 0 }
}

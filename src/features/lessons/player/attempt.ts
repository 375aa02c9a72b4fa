// One attempt at a lesson. Its cluster is an ordinary session, and this is the rest, stored under the session's ID.

import { isCorrect } from '../../../../lesson/quiz.ts'
import type { Lesson, SetUpResult } from '../../../../workers/contract/lesson.ts'
import { attemptKey } from '../../../state/lesson.ts'
import { readLocal, writeLocal } from '../../../state/local-json.ts'
import { runHost } from './run-host.ts'

/** A point in the run: after this many inputs, at this virtual time. */
export type Mark = { readonly inputCount: number; readonly atMs: number }

/** The set-up of a page. It has no `result` until it has finished. */
export type Entry = {
  readonly from: Mark
  readonly result?: SetUpResult & { readonly inputCount: number }
  /** Whether the learner got past the problems, and the foreground script was typed. */
  readonly isStarted?: boolean
}

export type Attempt = {
  readonly key: string
  readonly seed: number
  readonly page: number
  /** By page, up to the furthest that was opened. */
  readonly entries: readonly Entry[]
  /** The pages whose check has passed. */
  readonly passed: readonly number[]
  /** How many hints are shown, by page. */
  readonly hints: Readonly<Record<number, number>>
  /** The submitted choices, by `page.quiz`. */
  readonly answers: Readonly<Record<string, readonly number[]>>
  readonly isConcealed: boolean
  /** `running` while the attempt is a task of an exam, and `review` afterwards. */
  readonly exam: 'running' | 'review' | undefined
}

export function newAttempt(key: string, lesson: Lesson, isExam: boolean): Attempt {
  return {
    key,
    seed: lesson.seed,
    page: isExam ? lesson.pages.findIndex(({ verify }) => verify) : 0,
    entries: [],
    passed: [],
    hints: {},
    answers: {},
    isConcealed: isExam || lesson.isTroubleshooting,
    exam: isExam ? 'running' : undefined,
  }
}

export function loadAttempt(sessionId: string): Attempt | undefined {
  const attempt = readLocal(attemptKey(sessionId)) as Attempt | undefined
  return typeof attempt?.key === 'string' && Array.isArray(attempt.entries) ? attempt : undefined
}

export function saveAttempt(sessionId: string, attempt: Attempt): void {
  writeLocal(attemptKey(sessionId), attempt)
}

export async function removeAttempt(sessionId: string): Promise<void> {
  writeLocal(attemptKey(sessionId), undefined)
  await runHost().remove(sessionId)
}

/** A page without a check or a quiz is solved by opening it. */
export function isSolved({ pages }: Lesson, { entries, passed, answers }: Attempt, index: number): boolean {
  const page = pages[index]
  if (!page || !entries[index]?.isStarted || (page.verify && !passed.includes(index))) return false
  return page.quizzes.every((quiz, at) => isCorrect(quiz, answers[`${index}.${at}`] ?? []))
}

export function solvedCount(lesson: Lesson, attempt: Attempt): number {
  return lesson.pages.filter((_, index) => isSolved(lesson, attempt, index)).length
}

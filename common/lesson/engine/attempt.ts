// One attempt at a lesson. Its cluster is an ordinary run, and this is the rest. It is stored, so new fields must be optional.

import type { SetUpRange } from '#workers/contract/homework.ts'
import type { Lesson, Localized, PlayResult, SetUpResult, Sighting } from '#workers/contract/lesson.ts'
import { isCorrect } from '../quiz.ts'

/** A point in the run: after this many inputs, at this virtual time. */
export type Mark = { readonly inputCount: number; readonly atMs: number }

export type Pass = Mark & { readonly sighting?: Sighting }

/** The set-up of a page. It has no `result` until it has finished. */
export type Entry = {
  readonly from: Mark
  readonly result?: SetUpResult & { readonly inputCount: number }
  /** Whether the learner got past the problems, and the foreground script was typed. */
  readonly isStarted?: boolean
  /** The name under which this page's run was kept, when the next page started again from the same moment. */
  readonly branch?: string
  /** The page's solution was played in the learner's place. It has no `inputCount` until that has ended. */
  readonly skip?: (Partial<PlayResult> & { readonly inputCount?: number }) | undefined
  readonly experiment?: Experiment | undefined
}

/** The use of a page's control. */
export type Experiment = {
  /** Undefined once the learner has asked for their own run again. */
  readonly value: number | undefined
  /** The name under which the learner's own run is kept. */
  readonly branch?: string | undefined
  /** The finished run, which its last input identifies. */
  readonly played?: Pick<PlayResult, 'verdict'> & Readonly<Record<'value' | 'inputCount' | 'lastInputMs', number>>
}

/** Why a check failed: the words of its `mistake`, or a problem with its `cause`. */
export type Diagnosis = { readonly text: Localized; readonly cause?: string }

/** The work on a page before it was started again. */
export type AbandonedAttempt = {
  readonly commands: string
  readonly diagnoses: readonly Diagnosis[]
  /** In this attempt at the page, or before it. */
  readonly usedShowMe: boolean
}

export type Attempt = {
  readonly key: string
  readonly seed: number
  /** Of the lesson. Absent for 1. */
  readonly revision?: number
  /** The `editionId` of a site's lesson. Absent before 1.1.0. */
  readonly edition?: string
  readonly page: number
  /** By page, up to the furthest that was opened. */
  readonly entries: readonly Entry[]
  /** The pages whose check has passed. */
  readonly passed: readonly number[]
  /** How many hints are shown, by page. */
  readonly hints: Readonly<Record<number, number>>
  /** The submitted choices, by `page.quiz`. */
  readonly answers: Readonly<Record<string, readonly number[]>>
  /** The predicted choice, by page. */
  readonly predictions?: Readonly<Record<number, number>>
  /** The first submission of each quiz. Absent before 0.4.0, like the four fields that follow. */
  readonly firstAnswers?: Readonly<Record<string, readonly number[]>>
  /** Where the run was when a page's check passed. */
  readonly passedAt?: Readonly<Record<number, Pass>>
  /** The pages on which Show me was used. */
  readonly shown?: readonly number[]
  /** How often the learner started a page again. */
  readonly retries?: Readonly<Record<number, number>>
  /** How often a page's check reported a mistake or an obstacle. */
  readonly mistakes?: Readonly<Record<number, number>>
  /** By page, since it was last started. */
  readonly diagnoses?: Readonly<Record<number, readonly Diagnosis[]>>
  /** By page, oldest first. */
  readonly abandoned?: Readonly<Record<number, readonly AbandonedAttempt[]>>
  /** The names of the learner's branch and of the one on which the model answer plays. */
  readonly modelAnswer?: { readonly own: string; readonly model: string } | undefined
  /** While the steps before `page` are being played: the page that Cancel returns to. */
  readonly skipFrom?: number | undefined
  /** Pages that the learner has solved in another run. They count as progress, but this run earns no grade for them. */
  readonly doneBefore?: readonly number[]
  /** Shared by the attempts between which the learner has moved, each of which holds the work on some of the pages. */
  readonly group?: string
  readonly isConcealed: boolean
  /** `running` while the attempt is a task of an exam, and `review` afterwards. */
  readonly exam: 'running' | 'review' | undefined
  /** The lesson is being presented, which is no progress of anyone's. */
  readonly isTalk?: boolean
  /** Release 1.3.0 marked another student's so. The page does not open it until it has moved to that student's storage. */
  readonly setAside?: string | undefined
}

export function newAttempt(key: string, lesson: Lesson, isExam: boolean): Attempt {
  return {
    key,
    seed: lesson.seed,
    revision: lesson.revision,
    page: isExam ? lesson.pages.findIndex(({ verify }) => verify) : 0,
    entries: [],
    passed: [],
    hints: {},
    answers: {},
    isConcealed: isExam || lesson.isTroubleshooting,
    exam: isExam ? 'running' : undefined,
  }
}

export function isOutdated(lesson: Lesson, attempt: Attempt): boolean {
  return (attempt.revision ?? 1) !== lesson.revision
}

export function setUpRanges({ entries }: Attempt): SetUpRange[] {
  return entries.flatMap(({ from, result }) =>
    result ? [{ from: from.inputCount, to: result.inputCount, readyAtMs: result.readyAtMs }] : [],
  )
}

/** A page without a check or a question is solved by opening it. */
export function isSolved(lesson: Lesson, attempt: Attempt, index: number): boolean {
  const page = lesson.pages[index]
  const entry = attempt.entries[index]
  if (!page || !entry?.isStarted || entry.skip || (page.verify && !attempt.passed.includes(index))) return false
  return !hasOpenQuestion(lesson, attempt, index) && !isPredicting(lesson, attempt, index)
}

export function hasOpenQuestion({ pages }: Lesson, { answers }: Attempt, index: number): boolean {
  return pages[index]?.quizzes.some((quiz, at) => !isCorrect(quiz, answers[`${index}.${at}`] ?? [])) ?? false
}

/** A learner who solves the page without a prediction is not asked for one afterward. */
export function isPredicting({ pages }: Lesson, attempt: Attempt, index: number = attempt.page): boolean {
  return (
    pages[index]?.prediction !== undefined &&
    attempt.predictions?.[index] === undefined &&
    !attempt.passed.includes(index) &&
    !attempt.entries[index]?.skip
  )
}

/** The choice that has come true in this run. */
export function rightChoice({ pages }: Lesson, { passedAt }: Attempt, index: number): number {
  return passedAt?.[index]?.sighting?.choice ?? pages[index]?.prediction?.answers[0] ?? 0
}

export function isDone(lesson: Lesson, attempt: Attempt, index: number): boolean {
  return isSolved(lesson, attempt, index) || attempt.doneBefore?.includes(index) === true
}

export function solvedCount(lesson: Lesson, attempt: Attempt): number {
  return lesson.pages.filter((_, index) => isDone(lesson, attempt, index)).length
}

/** Whether the learner must accept a page's set-up before it starts. */
export function hasWarnings(lesson: Lesson, { entries }: Attempt, index: number): boolean {
  return Boolean(entries[index]?.result?.problems.length) || (index === 0 && lesson.replacedBackend !== undefined)
}

/** Whether a script of the open page's set-up has failed, or the set-up has not ended, and the learner has not gone on regardless. */
export function isSetUpIncomplete({ entries, page }: Attempt): boolean {
  const entry = entries[page]
  if (!entry || entry.isStarted) return false
  return entry.result?.problems.some(({ type }) => type === 'failed') ?? true
}

export function changeEntry({ entries }: Attempt, index: number, change: Partial<Entry>): Pick<Attempt, 'entries'> {
  return { entries: entries.map((entry, at) => (at === index ? { ...entry, ...change } : entry)) }
}

/** Drops the set-ups and passes of a page and of those after it. Answers and the use of help stay. */
export function forgetFrom(attempt: Attempt, index: number): Pick<Attempt, 'entries' | 'passed' | 'passedAt'> {
  const marks = Object.entries(attempt.passedAt ?? {}).filter(([page]) => Number(page) < index)
  return {
    entries: attempt.entries.slice(0, index),
    passed: attempt.passed.filter((page) => page < index),
    passedAt: Object.fromEntries(marks),
  }
}

export function countOne(counts: Readonly<Record<number, number>> | undefined, page: number): Record<number, number> {
  return { ...counts, [page]: (counts?.[page] ?? 0) + 1 }
}

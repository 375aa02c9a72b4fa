// The exams in browser storage: the current one, which is running or whose report is shown, and the others that are kept.
import { create } from 'zustand'
import { type ExamFormat, examSize } from '#common/lesson/exam.ts'
import type { ExamLink } from '#common/lesson/exam-draws/exam-link.ts'
import { type Assignment, examOfItem } from '#common/lesson/homework/assignment.ts'
import { examKey } from '#src/state/lessons/lesson.ts'
import { readLocal, updateLocal, watchLocal, writeLocal } from '#src/state/storage/local-json.ts'
import type { CheckResult, ExamDomain, Localized } from '#workers/contract/lesson.ts'
import { useAssignments } from '../homework/assignment-store.ts'
import { clearTaskTimes } from './task-times.ts'

export type Task = {
  readonly key: string
  readonly title: Localized
  readonly domain: ExamDomain
  readonly weight?: number | undefined
  /** Real time, set when the exam ends. */
  readonly spentMs?: number | undefined
  /** Undefined until the task is opened. */
  readonly sessionId?: string
  readonly isFlagged?: boolean
  readonly result?: CheckResult
}

export type Exam = ExamLink & {
  /** The ID of the tab that owns it. */
  readonly owner?: string
  /** The draw depended on earlier exams, so the seed does not reproduce it. */
  readonly avoidsRepeats?: boolean
  /** It was begun for an assignment, and outlasts that assignment's removal from the list. */
  readonly isAssigned?: boolean
  /** Release 1.3.0 marked another student's so. It stays hidden until migrate-set-aside.ts has moved it. */
  readonly setAside?: string | undefined
  /** In real time, so the clock runs while the page is closed. */
  readonly endsAt: number
  /** The time that set-ups have added to `endsAt`. */
  readonly setUpMs?: number
  readonly phase: 'running' | 'grading' | 'finished'
  readonly current: number
  readonly tasks: readonly Task[]
}

const keptKey = 'wheelhouse.kept-exams'

/** The student's own, newest first. */
export const useKeptExams = create<{ readonly kept: readonly Exam[] }>(() => ({ kept: ownKeptExams() }))
watchLocal(keptKey, refresh)

export function currentExam(): Exam | undefined {
  return asExam(readLocal(examKey))
}

/** The current one comes first. */
export function ownExams(): Exam[] {
  return [currentExam() ?? [], ownKeptExams()].flat()
}

export function examsOfLink(link: ExamLink): Exam[] {
  return ownExams().filter((exam) => isExamOf(link, exam))
}

export function assignmentOfExam(exam: ExamLink & Pick<Exam, 'avoidsRepeats'>): Assignment | undefined {
  return useAssignments.getState().assignments.find(({ items, seed }) =>
    items.some((item) => {
      const link = examOfItem(item, seed)
      return link !== undefined && isExamOf(link, exam)
    }),
  )
}

/** In real time. */
export function startOf(exam: Exam): number {
  return exam.endsAt - (exam.setUpMs ?? 0) - examSize(exam).durationMs
}

export function isHomework(exam: Exam): boolean {
  return exam.isAssigned === true || assignmentOfExam(exam) !== undefined
}

/** Makes a new or a kept exam the current one, and keeps the one that was. */
export function selectExam(next: Exam | undefined): void {
  const current = currentExam()
  if (current && next && isSame(current, next)) return
  if (current) updateKept((kept) => [current, ...kept.filter((one) => !isSame(one, current))])
  clearTaskTimes()
  writeLocal(examKey, next)
  updateKept((kept) => kept.filter((one) => !next || !isSame(one, next)))
}

export function forgetExam(exam: Exam): void {
  updateKept((kept) => kept.filter((one) => !isSame(one, exam)))
}

function isExamOf(link: ExamLink, exam: ExamLink & Pick<Exam, 'avoidsRepeats'>): boolean {
  return !exam.avoidsRepeats && (['name', 'scope', 'seed', 'draw'] as const).every((key) => exam[key] === link[key])
}

function isSame(one: Exam, other: Exam): boolean {
  return one.endsAt === other.endsAt && one.seed === other.seed
}

function ownKeptExams(): Exam[] {
  return asExams(readLocal(keptKey)).filter(({ setAside }) => setAside === undefined)
}

function updateKept(change: (kept: readonly Exam[]) => readonly Exam[]): void {
  updateLocal(keptKey, (stored) => change(asExams(stored)))
  refresh()
}

function refresh(): void {
  useKeptExams.setState({ kept: ownKeptExams() })
}

function asExams(stored: unknown): Exam[] {
  return Array.isArray(stored) ? stored.flatMap((one) => asExam(one) ?? []) : []
}

/** Release 0.2.0 stored no format, and 0.3.0 no draw. */
export function asExam(stored: unknown): Exam | undefined {
  const exam = stored as Omit<Exam, keyof ExamFormat | 'draw'> | undefined
  return Array.isArray(exam?.tasks) ? { name: 'cka', scope: 'full', draw: 1, ...exam } : undefined
}

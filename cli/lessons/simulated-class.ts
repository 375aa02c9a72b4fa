// Generates hand-ins with the simulated learner, for the tests, the benchmark and the manual's picture.
import { readFileSync } from 'node:fs'
import { type HandIn, handInFormat, handInVersion, type LessonWork } from '../../common/lesson/homework/hand-in.ts'
import { lessonWork } from '../../common/lesson/homework/lesson-work.ts'
import { puzzleFiles } from '../../common/lesson/puzzles/puzzle-files.ts'
import { parsePuzzleKey } from '../../common/lesson/puzzles/puzzle-key.ts'
import { archivedPuzzles } from '../../common/lesson/puzzles/successor.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import type { Lesson } from '../../workers/contract/lesson.ts'
import { type Platform, SimulatedLearner } from '../../workers/lessons/simulated-learner.ts'
import { archivedPuzzleFiles } from './archived-puzzles.ts'
import { lessonsIn, readLessonDirectory } from './lesson-directory.ts'
import { readWithEditions } from './released-lessons.ts'
import { nodePlatform } from './test-directory.ts'

/** Each list names pages. Everywhere else the student answers correctly and follows the solution. */
export type Habits = {
  /** Spent on each page before anything else, which makes the recordings of a class differ. */
  readonly readingMs?: number
  readonly wrongAnswers?: readonly number[]
  readonly hints?: readonly number[]
  readonly showMe?: readonly number[]
  /** The student first types the page's wrong solution, and then starts the page again. */
  readonly mistakes?: readonly number[]
  /** The student opens this page, and goes no further. */
  readonly givesUpAt?: number | undefined
}

/** For tests that check the same play in other ways. */
type Observer = Pick<Platform, 'onCluster'> & {
  readonly beforeSolution?: (learner: SimulatedLearner) => Promise<void>
  readonly afterSolution?: (learner: SimulatedLearner) => Promise<void>
}

/** With its earlier editions, so that it verifies the hand-ins of every release. */
export function builtInLesson(id: string, seed: number): Lesson {
  const puzzle = parsePuzzleKey(id)
  if (puzzle) return readLesson(id, puzzleFiles(puzzle, seed), seed)
  if (archivedPuzzles.has(id)) return readLesson(id, archivedPuzzleFiles(id), seed)
  const { directory = id } = lessonsIn('public/lessons').find((one) => one.id === id) ?? {}
  return readWithEditions(id, readLessonDirectory(directory), seed)
}

export async function simulateStudent(
  lesson: Lesson,
  habits: Habits = {},
  { beforeSolution, afterSolution, ...listeners }: Observer = {},
): Promise<SimulatedLearner> {
  const { readingMs = 10_000, wrongAnswers = [], hints = [], showMe = [], mistakes = [], givesUpAt } = habits
  const learner = await SimulatedLearner.begin(lesson, { ...nodePlatform, ...listeners })
  for (const [index, page] of lesson.pages.entries()) {
    await learner.enter(index)
    await learner.wait(readingMs)
    const { prediction, quizzes, verify, wrong } = page
    const isWrong = wrongAnswers.includes(index)
    const wrongChoice = ({ choices, answers }: NonNullable<typeof prediction>): number =>
      choices.findIndex((_, choice) => !answers.includes(choice))
    if (prediction)
      await learner.dispatch({
        type: 'predict',
        choice: isWrong ? wrongChoice(prediction) : (prediction.answers[0] ?? 0),
      })
    if (hints.includes(index)) await learner.dispatch({ type: 'hint' })
    if (mistakes.includes(index) && wrong[0]) {
      await learner.type(wrong[0].text)
      await learner.check(0)
      await learner.dispatch({ type: 'retry' })
    }
    if (index === givesUpAt) break
    await beforeSolution?.(learner)
    await (showMe.includes(index) ? learner.dispatch({ type: 'show-me' }) : learner.solve(page))
    if (verify) await learner.check(480_000)
    await afterSolution?.(learner)
    for (const [at, quiz] of quizzes.entries())
      for (const choices of isWrong ? [[wrongChoice(quiz)], quiz.answers] : [quiz.answers])
        await learner.dispatch({ type: 'answer', quiz: `${index}.${at}`, choices })
  }
  return learner
}

export async function workOf(lesson: Lesson, learner: SimulatedLearner): Promise<LessonWork> {
  const kept = [...learner.branches].map(([name, recording]) => ({ name, recording }))
  const branches = [{ name: 'current', recording: await learner.recording() }, ...kept]
  return lessonWork({ source: lesson.id, lesson, attempt: learner.state.attempt, branches })
}

export async function simulateWork(lesson: Lesson, habits?: Habits): Promise<LessonWork> {
  return workOf(lesson, await simulateStudent(lesson, habits))
}

export function handInOf(student: string, lessons: readonly LessonWork[], assignment?: string): HandIn {
  const { version: release } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }
  return {
    format: handInFormat,
    version: handInVersion({ lessons }),
    release,
    student,
    savedAt: '2026-03-02T09:30:00Z',
    assignment,
    lessons,
  }
}

/** The habits of a class's student, who counts from 0. */
export function habitsOf(student: number): Habits {
  const every = (period: number, page: number): number[] => (student % period === period - 1 ? [page] : [])
  return {
    readingMs: 5000 + 100 * student,
    wrongAnswers: [...every(2, 0), ...every(5, 1)],
    hints: every(3, 2),
    showMe: every(6, 1),
    mistakes: every(4, 2),
    givesUpAt: every(10, 2)[0],
  }
}

/** The work with every opened step reported as solved. */
export function withEditedScore(work: LessonWork): LessonWork {
  return { ...work, steps: work.steps.map((step) => ({ ...step, score: 1 })) }
}

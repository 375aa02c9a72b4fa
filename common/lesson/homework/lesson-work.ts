// What a hand-in holds about one attempt.

import type { AttemptRun } from '#workers/contract/homework.ts'
import type { Lesson } from '#workers/contract/lesson.ts'
import type { Recording } from '#workers/contract/recording.ts'
import { type Attempt, isSolved, setUpRanges } from '../engine/attempt.ts'
import { gradedPages } from './class-table.ts'
import type { LessonWork, Part, StepReport } from './hand-in.ts'
import { homeworkLimits } from './limits.ts'
import { packRuns } from './packed-runs.ts'

export type Branch = { readonly name: string; readonly recording: Recording }

export type WorkSource = Omit<Part, 'seed'> & {
  readonly lesson: Lesson
  readonly attempt: Attempt
  /** Of the attempt's session, the current one first. Empty if the session is gone. */
  readonly branches: readonly Branch[]
  /** The grade of an exam's task. */
  readonly taskScore?: number | undefined
}

export function lessonWork({ source, task, lesson, attempt, branches, taskScore = 0 }: WorkSource): LessonWork {
  const runs = attemptRuns(attempt, branches)
  const isSameRevision = (attempt.revision ?? 1) === lesson.revision
  // A teacher without a copy of the lesson cannot distinguish a page that was only read from a solved step.
  const graded = gradedPages(lesson, task !== undefined)
  const pages = openedPages(attempt).filter((page) => !isSameRevision || graded.includes(page))
  const steps = pages.map((page): StepReport => {
    const content = lesson.pages[page]
    // Only the checks of an earlier revision are known, and not its questions.
    const isDone = isSameRevision ? isSolved(lesson, attempt, page) : attempt.passed.includes(page)
    return {
      page,
      score: task !== undefined && content?.verify ? taskScore : Number(isDone),
      prediction: attempt.predictions?.[page],
      // Releases before 0.4.0 kept only the last answer.
      firstAnswers: (content?.quizzes ?? []).map((_, at) => attempt.firstAnswers?.[`${page}.${at}`] ?? []),
      hints: attempt.hints[page] ?? 0,
      usedShowMe: attempt.shown?.includes(page) ?? false,
      retries: attempt.retries?.[page] ?? 0,
      mistakes: attempt.mistakes?.[page] ?? 0,
      diagnoses: attempt.diagnoses?.[page],
      abandoned: attempt.abandoned?.[page],
    }
  })
  return {
    source,
    seed: attempt.seed,
    task,
    title: lesson.title,
    revision: attempt.revision ?? 1,
    steps,
    runs: runs.length > 0 ? packRuns(runs) : undefined,
  }
}

/** Starting a page again forgets the later set-ups, but not the answers and the help on those pages. */
function openedPages({ entries, hints, predictions, shown = [], mistakes, abandoned }: Attempt): number[] {
  const touched = Object.keys({ ...hints, ...predictions, ...mistakes, ...abandoned }).map(Number)
  const own = entries.flatMap(({ skip }, page) => (skip ? [] : page))
  return [...new Set([...own, ...shown, ...touched])].sort((a, b) => a - b)
}

/** A check may have passed in any branch: one that a comparison keeps, or one that a rewind has left. A model answer is not the student's. */
function attemptRuns(attempt: Attempt, branches: readonly Branch[]): AttemptRun[] {
  const { entries, modelAnswer } = attempt
  const kept = branches.find(({ name }) => name === entries.at(-1)?.experiment?.branch)
  // The run of a control is not the student's either.
  const own = branches.filter(({ name }, at) => name !== modelAnswer?.model && (at > 0 || !kept || kept.name === name))
  const main = kept ?? (branches[0] === own[0] ? own[0] : own.find(({ name }) => name === modelAnswer?.own))
  if (!main) return []
  const ranges = setUpRanges(attempt)
  const { inputs } = main.recording
  const others = own.filter((branch) => branch !== main)
  const isCompared = ({ name }: Branch): number => Number(entries.some(({ branch }) => branch === name))
  // A session may have more branches than a hand-in holds. Those of comparisons and the newest ones are kept.
  const newest = others.toSorted((a, b) => isCompared(a) - isCompared(b)).slice(1 - homeworkLimits.runs)
  return [main, ...others.filter((branch) => newest.includes(branch))].map((branch) => {
    const { checkpoint: _, base, ...recording } = branch.recording
    const parted = recording.inputs.findIndex(
      ({ atMs, type }, at) => atMs !== inputs[at]?.atMs || type !== inputs[at].type,
    )
    const shared = parted < 0 ? recording.inputs.length : parted
    const page = branch === main ? -1 : entries.findIndex((entry) => entry.branch === branch.name)
    const setUps = ranges.filter(({ to }, at) => to <= shared && (page < 0 || at <= page))
    return {
      recording,
      setUps,
      ...(page >= 0 && page < setUps.length && { page }),
      ...((base !== undefined || (branch === main && isCutShort(attempt, main.recording))) && { isInexact: true }),
    }
  })
}

/** Whether the attempt has gone further than the recording that was stored. */
export function isCutShort({ entries, passedAt }: Attempt, { inputs }: Recording): boolean {
  const setUps = entries.flatMap(({ result }) => result ?? [])
  return [...setUps, passedAt?.[setUps.length - 1]].some((mark) => (mark?.inputCount ?? 0) > inputs.length)
}

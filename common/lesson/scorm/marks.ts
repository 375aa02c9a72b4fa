// A student's best result for each step of an assignment, and its encoding as `cmi.suspend_data`.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Lesson } from '#workers/contract/lesson.ts'
import { type Attempt, isOutdated, isSolved } from '../engine/attempt.ts'
import { gradedPages } from '../homework/class-table.ts'
import { samePage } from '../step-name.ts'
import type { Objective, Report } from './lms-session.ts'

/** A step that was solved with Show me is `finished`, and earns nothing. */
const mark = { open: 0, finished: 1, earned: 2 } as const

export type ItemMarks = {
  readonly item: string
  /** Changes with the seed and the lesson's revision, so that a replaced package does not credit other steps. */
  readonly id: string
  /** `slot` is the position of a step's stored mark, if steps have moved between editions. */
  readonly steps: readonly { readonly mark: number; readonly points: number; readonly slot?: number }[]
}

export function shortDigest(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(text))).slice(0, 12)
}

/** As in Class results, only a step with a check has a point. An attempt has a `lesson` if that may be another edition. */
export function lessonMarks(
  item: string,
  lesson: Lesson,
  attempts: readonly (Attempt & { readonly lesson?: Lesson })[],
  markOrder?: readonly string[],
): ItemMarks {
  const steps = gradedPages(lesson, false).map((page) => {
    const marks = attempts.map(({ lesson: own = lesson, ...attempt }) => {
      const ownPage = samePage(lesson, page, own)
      if (isOutdated(own, attempt) || !isSolved(own, attempt, ownPage)) return mark.open
      return attempt.shown?.includes(ownPage) ? mark.finished : mark.earned
    })
    const { name = '', verify } = lesson.pages[page] ?? {}
    return {
      mark: Math.max(mark.open, ...marks),
      points: verify ? 1 : 0,
      ...(markOrder && { slot: markOrder.indexOf(name) }),
    }
  })
  return { item, id: shortDigest(`${item} ${lesson.seed} ${lesson.revision}`), steps }
}

/** An exam is worth a point for each task, and has a step for each percent. `percent` is undefined until it is graded. */
export function examMarks(item: string, seed: number, taskCount: number, percent: number | undefined): ItemMarks {
  const steps = Array.from({ length: 100 }, (_, at) => ({
    mark: percent === undefined ? mark.open : at < Math.round(percent) ? mark.earned : mark.finished,
    points: taskCount / 100,
  }))
  return { item, id: shortDigest(`${item} ${seed}`), steps }
}

/** Keeps the better mark of each step. Unknown and damaged entries are skipped. */
export function mergeMarks(items: readonly ItemMarks[], suspendData: string): ItemMarks[] {
  const stored = new Map(suspendData.split(';').map((entry) => entry.split(':') as [string, string | undefined]))
  return items.map((item) => {
    const [digits = ''] = /^[0-8]+$/.exec(stored.get(item.id) ?? '') ?? []
    const marks = Array.from(digits, Number).flatMap((digit) => [Math.floor(digit / 3), digit % 3])
    return {
      ...item,
      steps: item.steps.map((step, at) => ({ ...step, mark: Math.max(step.mark, marks[step.slot ?? at] ?? 0) })),
    }
  })
}

export function countMarks({ steps }: ItemMarks): { finished: number; earned: number; total: number } {
  const count = (least: number): number => steps.filter((step) => step.mark >= least).length
  return { finished: count(mark.finished), earned: count(mark.earned), total: steps.length }
}

export function reportOf(items: readonly ItemMarks[]): Report {
  const steps = items.flatMap((item) => item.steps)
  // An assignment without any check is scored by its questions and pages.
  const hasChecks = steps.some(({ points }) => points > 0)
  const sum = (some: typeof steps): number => some.reduce((total, { points }) => total + (hasChecks ? points : 1), 0)
  const share = sum(steps.filter((step) => step.mark === mark.earned)) / sum(steps)
  return {
    score: steps.some((step) => step.mark !== mark.open) ? Math.round(share * 10_000) / 100 : undefined,
    isComplete: steps.every((step) => step.mark !== mark.open),
    suspendData: items.map(encode).join(';'),
  }
}

/** A teacher sees only the ID, so it starts with the name. Some systems accept no other characters. */
export function objectiveOf(marks: ItemMarks, name: string): Objective {
  const { score, isComplete } = reportOf([marks])
  return { id: `${name.slice(0, 80)} ${marks.id}`.replace(/\W+/g, '_'), score, isComplete }
}

/** The page of the first unfinished step. Undefined if all are finished. */
export function nextPage(lesson: Lesson, { steps }: ItemMarks): number | undefined {
  return gradedPages(lesson, false)[steps.findIndex((step) => step.mark === mark.open)]
}

/** A digit holds two marks, so 50 items of 102 pages take 50 × (14 + 51) = 3,250 of the 4,096 characters. */
function encode({ id, steps }: ItemMarks): string {
  const marks: (number | undefined)[] = []
  for (const [at, step] of steps.entries()) marks[step.slot ?? at] = step.mark
  return `${id}:${Array.from(marks, (first, at) => (at % 2 === 0 ? (first ?? 0) * 3 + (marks[at + 1] ?? 0) : '')).join('')}`
}

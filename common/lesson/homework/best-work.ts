// A second tab and Restart the lesson each leave another attempt at the same homework. The best one is handed in.
import type { AbandonedAttempt } from '../engine/attempt.ts'
import { abandonFrom, historyLimits } from '../engine/step-history.ts'
import { samePage } from '../step-name.ts'
import type { LessonWork } from './hand-in.ts'
import { isCutShort, lessonWork, type WorkSource } from './lesson-work.ts'

/** The first of equals wins. Its steps also list the commands of the other attempts. */
export function bestWork(
  sources: readonly WorkSource[],
): { readonly source: WorkSource; readonly work: LessonWork } | undefined {
  const [best, ...others] = sources
    .map((source) => {
      const work = lessonWork(source)
      return { source, work, rank: rankOf(source, work) }
    })
    .sort((a, b) => b.rank.map((value, at) => value - (a.rank[at] ?? 0)).find(Boolean) ?? 0)
  if (!best) return undefined
  const own = historyOf(best.source)
  const histories = others
    .filter(({ work }) => work.revision === best.work.revision)
    .map(({ source }) => ({ lesson: source.lesson, history: historyOf(source) }))
  const steps = best.work.steps.map((step) => {
    // A second tab begins with a copy of the first one's work.
    const keyOf = ({ commands, usedShowMe }: AbandonedAttempt): string => `${usedShowMe} ${commands}`
    const tries = histories.flatMap(
      ({ lesson, history }) => history[samePage(best.source.lesson, step.page, lesson)] ?? [],
    )
    const added = new Map(tries.map((one) => [keyOf(one), one]))
    for (const one of own[step.page] ?? []) added.delete(keyOf(one))
    const abandoned = [...added.values(), ...(step.abandoned ?? [])].slice(-historyLimits.attempts)
    return added.size > 0 ? { ...step, abandoned } : step
  })
  return { source: best.source, work: { ...best.work, steps } }
}

/** Most significant first, starting with the score that the teacher can verify. */
function rankOf({ lesson, attempt, branches: [current] }: WorkSource, { steps, revision }: LessonWork): number[] {
  const solved = steps.filter(({ score }) => score === 1)
  const unaided = solved.filter(({ page, usedShowMe }) => !usedShowMe && lesson.pages[page]?.verify)
  return [
    current ? unaided.length : 0,
    Number(revision === lesson.revision && solved.length > 0),
    solved.length,
    Number(current !== undefined && !isCutShort(attempt, current.recording)),
  ]
}

function historyOf({ lesson, attempt, branches }: WorkSource): Readonly<Record<number, readonly AbandonedAttempt[]>> {
  const own = branches.find(({ name }) => name === attempt.modelAnswer?.own) ?? branches[0]
  return abandonFrom(lesson, attempt, own?.recording.inputs ?? [], 0).abandoned ?? {}
}

// Prepares a step that the learner has asked for, by playing the solutions of the steps before it.
// Invariant: a page whose solution was played never passes on that run. To be done later, it starts again from its own set-up.
import type { Lesson, LessonScript } from '#workers/contract/lesson.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'
import { type Attempt, changeEntry, forgetFrom, isSolved } from './attempt.ts'
import { branchPoint, isOwnChange } from './learner-inputs.ts'
import type { LessonState, Run, Step } from './protocol.ts'
import { abandonFrom, transcript } from './step-history.ts'

/** A played solution is checked under this name, so the recording itself says which pages were skipped. */
export function skippedCheck({ name, text }: LessonScript): LessonScript {
  return { name: `${name}.skipped`, text }
}

export function hasSkippedCheck(inputs: readonly RecordedInput[], verify: LessonScript | undefined): boolean {
  const name = verify && skippedCheck(verify).name
  return inputs.some((input) => input.type === 'script' && input.name === name)
}

/** What must happen before the run can go on to the attempt's page. Undefined if nothing does. */
export function reconcileSkip(lesson: Lesson, state: LessonState, run: Run): Step | undefined {
  const { attempt } = state
  const { entries, page, skipFrom } = attempt
  const index = entries.length - 1
  const last = entries[index]
  if (!last?.result) return undefined
  const isSkipping = skipFrom !== undefined && page > index
  if (last.skip && page >= index) {
    const { inputCount = Number.POSITIVE_INFINITY } = last.skip
    if (page > index && (last.branch !== undefined || inputCount <= run.inputs.length)) return undefined
    // A reload or Undo has cut the solution short, or the learner wants this very page.
    return takeBack(lesson, isSkipping ? state : { ...state, attempt: { ...attempt, page: index } }, run, index)
  }
  if (!isSkipping) {
    const { verify, moves } = lesson.pages[page] ?? {}
    // A board has no place to ask first.
    if (entries[page]?.skip && verify && (moves || !hasWorkFrom(lesson, attempt, run, page)))
      return takeBack(lesson, state, run, page)
    // Cancel has left the run inside a solution.
    return last.skip && takeBack(lesson, state, run, index)
  }
  if (leadsOn(lesson, attempt, index)) return undefined
  // The solution is written for the cluster as the page began.
  if (!state.isRewound && branchPoint(run.inputs, last.result.inputCount)) return takeBack(lesson, state, run, index)
  const play = { sinceMs: last.result.readyAtMs, hasForeground: !last.isStarted, made: madeBefore(attempt, index) }
  const skipping = { ...attempt, ...changeEntry(attempt, index, { isStarted: true, skip: {} }) }
  return {
    state: { ...state, attempt: skipping, isPending: true, isRewound: false },
    effects: [{ type: 'play', page: index, play }],
  }
}

/** Returns to the start of a page. The learner's work since then stays as a branch, and solved pages stay done. */
export function takeBack(lesson: Lesson, state: LessonState, run: Run, index: number): Step {
  const { attempt } = state
  const { from, result } = attempt.entries[index] ?? {}
  if (!from || !result) return { state, effects: [] }
  const to = { inputCount: result.inputCount, atMs: result.readyAtMs }
  const earlier = forgetFrom(attempt, index)
  const solved = attempt.passed.filter((page) => page >= index && isSolved(lesson, attempt, page))
  const changed: Attempt = {
    ...attempt,
    ...abandonFrom(lesson, attempt, run.inputs, index),
    ...earlier,
    entries: [...earlier.entries, { from, result }],
    doneBefore: [...new Set([...(attempt.doneBefore ?? []), ...solved])],
  }
  const keeps = hasWorkFrom(lesson, attempt, run, index)
  return {
    state: { ...rewinding(state), attempt: changed, results: {} },
    effects: [...(keeps ? [{ type: 'keep', at: to } as const] : []), { type: 'rewind', to }],
  }
}

/** The state while the run returns to the start of its last page. */
export function rewinding(state: LessonState): LessonState {
  const generation = state.generation + 1
  return { ...state, generation, isPending: true, isChecking: false, isRewound: true, obstacles: {} }
}

/** Ends a skip that has arrived. A skipped page without a check counts as soon as it is opened. */
export function arrive({ pages }: Lesson, attempt: Attempt): Attempt {
  const { entries, page, skipFrom } = attempt
  if (page >= entries.length) return attempt
  const isRead = entries[page]?.skip && !pages[page]?.verify && page < entries.length - 1
  if (skipFrom === undefined && !isRead) return attempt
  return { ...attempt, ...(isRead && changeEntry(attempt, page, { skip: undefined })), skipFrom: undefined }
}

/** The skipped pages that lead up to a page, in order. */
export function skippedBefore({ entries }: Attempt, page: number): number[] {
  const first = entries.slice(0, page).findLastIndex(({ skip }) => !skip) + 1
  return [...entries.keys()].slice(first, page)
}

/** What the solutions of those pages have created or changed, as `Kind/name`. */
export function madeBefore({ entries }: Attempt, page: number): readonly string[] {
  return entries[page - 1]?.skip?.made ?? []
}

/** Whether a page opens without a rewind, and without a solution that is not already being played. */
export function needsNoSolution(lesson: Lesson, attempt: Attempt, page: number): boolean {
  const { entries, skipFrom } = attempt
  if (skipFrom !== undefined && page >= entries.length) return page === attempt.page
  if (page < entries.length) return !entries[page]?.skip || !lesson.pages[page]?.verify
  return page === entries.length && (page === 0 || leadsOn(lesson, attempt, page - 1))
}

/** Whether the learner has passed a page, or run, changed or saved anything while it was the last. */
export function hasWorkOn(
  { pages }: Lesson,
  { entries, passed }: Attempt,
  inputs: readonly RecordedInput[],
  index: number,
): boolean {
  const [page, entry] = [pages[index], entries[index]]
  if (!page || !entry?.result || entry.skip) return false
  const own = inputs.slice(entry.result.inputCount, entries[index + 1]?.from.inputCount)
  return passed.includes(index) || transcript(own, page) !== '' || own.some((input) => isOwnChange(input, page))
}

function hasWorkFrom(lesson: Lesson, attempt: Attempt, { inputs }: Run, index: number): boolean {
  return attempt.entries.some((_, page) => page >= index && hasWorkOn(lesson, attempt, inputs, page))
}

function leadsOn({ pages }: Lesson, { entries, passed }: Attempt, page: number): boolean {
  return pages[page]?.verify ? passed.includes(page) : entries[page]?.isStarted === true
}

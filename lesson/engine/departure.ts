// Finds where a learner has departed from the lesson. The lesson's text and commands are tested only for a run that has not.
import type { Lesson, LessonPage } from '../../workers/contract/lesson.ts'
import type { RecordedInput } from '../../workers/contract/recording.ts'
import { mayChange } from '../command-effect.ts'
import type { Attempt } from './attempt.ts'
import { isOwnChange, isOwnEdit } from './learner-inputs.ts'
import { linesOf } from './step-commands.ts'

export function hasOwnChange(inputs: readonly RecordedInput[], page: LessonPage): boolean {
  return inputs.some((input) => isOwnChange(input, page) || isOwnEdit(input, page))
}

export function typedText(inputs: readonly RecordedInput[]): string {
  return inputs
    .map((input) => (input.type === 'exec' ? input.line : input.type === 'stdin' ? input.text : ''))
    .join('\n')
}

/** Whether the inputs have a change of the learner's own, or the page's changes twice or in another order. */
export function departsFrom(page: LessonPage, inputs: readonly RecordedInput[]): boolean {
  const typed = linesOf(typedText(inputs)).filter(mayChange)
  const follows = (script = ''): boolean =>
    linesOf(`${page.foreground ?? ''}\n${script}`).reduce((count, line) => count + Number(line === typed[count]), 0) ===
    typed.length
  return hasOwnChange(inputs, page) || ![page.solution, page.commands].some(follows)
}

/** The earlier pages that were skipped, passed only after the next one had opened, or done differently. */
export function earlierDepartures(
  { pages }: Lesson,
  { entries, passed, passedAt }: Attempt,
  inputs: readonly RecordedInput[],
  before: number,
): number[] {
  return entries.slice(0, before).flatMap(({ from, branch }, index) => {
    const page = pages[index]
    // A comparison has replaced that page's run.
    if (!page || branch !== undefined) return []
    const until = entries[index + 1]?.from.inputCount ?? 0
    const isSkipped = page.verify && (!passed.includes(index) || (passedAt?.[index]?.inputCount ?? 0) > until)
    return isSkipped || departsFrom(page, inputs.slice(from.inputCount, until)) ? index : []
  })
}

/** On this page or an earlier one. */
export function hasDeparted(
  lesson: Lesson,
  attempt: Attempt,
  inputs: readonly RecordedInput[],
  index: number,
): boolean {
  const page = lesson.pages[index]
  const own = inputs.slice(attempt.entries[index]?.from.inputCount)
  return (page !== undefined && departsFrom(page, own)) || earlierDepartures(lesson, attempt, inputs, index).length > 0
}

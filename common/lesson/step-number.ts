// The numbers that the lesson panel gives a lesson's pages.
import type { Lesson } from '../../workers/contract/lesson.ts'

type Pages = Pick<Lesson, 'pages'>

/** The introduction is 0, the steps count from 1, and the closing page follows the last step. */
export function stepOfPage({ pages }: Pages, page: number): number {
  return pages[0]?.type === 'intro' ? page : page + 1
}

/** A page's name, or else its number. A puzzle's rounds never move, and keep their numbers. */
export function stepInLink(lesson: Pages, page: number): number | string {
  const { name, moves } = lesson.pages[page] ?? {}
  return name === undefined || moves ? stepOfPage(lesson, page) : name
}

/** Takes a number or a name. Undefined if the lesson has no such page. Step 0 is always the beginning, also without an introduction. */
export function pageOfStep(lesson: Pages, step: number | string): number | undefined {
  if (typeof step === 'string') return [...lesson.pages.keys()].find((page) => lesson.pages[page]?.name === step)
  const page = step === 0 ? 0 : step - stepOfPage(lesson, 0)
  return lesson.pages[page] && page
}

/** The existing step that is closest to a number. One beyond the end gives the last step, not the closing page. */
export function nearestStep(lesson: Pages, step: number): number {
  if (pageOfStep(lesson, step) !== undefined) return step
  const last = Math.max(
    0,
    lesson.pages.findLastIndex(({ type }) => type !== 'finish'),
  )
  return stepOfPage(lesson, step > 0 ? Math.min(Math.floor(step), last) : 0)
}

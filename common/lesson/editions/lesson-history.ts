// What the catalog says about a lesson's earlier editions, so that links and current work need no archive.
import type { Lesson } from '#workers/contract/lesson.ts'
import type { LessonHistory } from '../catalog.ts'
import { gradedPages } from '../homework/class-table.ts'
import { stepOfPage } from '../step-number.ts'
import { compareReleases } from './compare-releases.ts'

/** Its links had numbers for steps, and its SCORM marks had the order that later releases extend. */
const numberedRelease = '1.0.0'

/** Undefined if the lesson has never changed. */
export function lessonHistory(lesson: Lesson): LessonHistory | undefined {
  const { earlierEditions = [] } = lesson
  const changedAfter = earlierEditions[0]?.edition?.releases[0]
  if (changedAfter === undefined) return undefined
  const editions = [lesson, ...earlierEditions]
    .filter(({ edition }) => edition?.releases.some((one) => compareReleases(one, numberedRelease) >= 0))
    .reverse()
  const numberedSteps = namesByNumber(editions[0] ?? lesson)
  const markOrder = [...new Set(editions.flatMap(gradedNames))]
  return {
    changedAfter,
    ...(JSON.stringify(numberedSteps) !== JSON.stringify(namesByNumber(lesson)) && { numberedSteps }),
    ...(editions.some((one) => gradedNames(one).some((name, at) => name !== markOrder[at])) && { markOrder }),
  }
}

function namesByNumber(lesson: Lesson): Record<number, string | undefined> {
  return Object.fromEntries(lesson.pages.map(({ name }, page) => [stepOfPage(lesson, page), name]))
}

function gradedNames(lesson: Lesson): string[] {
  return gradedPages(lesson, false).map((page) => lesson.pages[page]?.name ?? '')
}

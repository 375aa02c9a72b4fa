// The teaching lessons that the browser tests walk through. A soak run walks a released lesson in one of three forms, which
// rotate with the commit, and a new or changed lesson in all of them.
import { lessonsIn, readLessonDirectory } from '../../cli/lessons/lesson-directory.ts'
import { releasedLessons } from '../../cli/lessons/released-lessons.ts'
import { editionsOf } from '../../common/lesson/editions/lesson-archive.ts'
import { isTeaching } from '../../common/lesson/lesson-kind.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import type { Lesson } from '../../workers/contract/lesson.ts'
import { rotatedSeeds } from '../../workers/simulation/testing/soak.ts'

const forms = ['laptop', 'phone', 'talk'] as const

const archive = releasedLessons()
const teaching = lessonsIn('public/lessons').flatMap(({ id, directory }) => {
  const files = readLessonDirectory(directory)
  const lesson = readLesson(id, files, 1)
  if (!isTeaching(lesson)) return []
  const [current] = editionsOf(archive, id, files)
  return { lesson, isReleased: current?.releases.some((release) => release in archive.releases) }
})

export const teachingLessons: readonly Lesson[] = teaching.map(({ lesson }) => lesson)

/** The lessons of this run in one form. `alwaysId` names one that is among them in every rotation. */
export function lessonsToWalk(form: (typeof forms)[number], alwaysId?: string): Lesson[] {
  return teaching.flatMap(({ lesson, isReleased }, index) => {
    const [turn = 0] = rotatedSeeds(1, { first: 0, last: forms.length - 1 }, index)
    return forms[turn] === form || !isReleased || lesson.id === alwaysId ? lesson : []
  })
}

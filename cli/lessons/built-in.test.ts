import { describe, expect, it } from 'vitest'
import { readLesson } from '../../lesson/read-lesson.ts'
import { playLessons, sampleLessons } from '../testing/play-lessons.ts'
import { lessonsIn, readLessonDirectory } from './lesson-directory.ts'

/** The English texts anywhere in a value that have no Korean beside them. */
function untranslated(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  if (!('en' in value)) return Object.values(value).flatMap(untranslated)
  // Commands and names need no translation.
  const isProse = /[a-z]+ [a-z]+ /i.test(String(value.en).replace(/`[^`]*`/g, ''))
  return isProse && !('ko' in value) ? [String(value.en)] : []
}

const lessons = lessonsIn('public/lessons')

describe.each(lessons)('the text of $id', (lesson) => {
  it('is translated', () => {
    expect(untranslated(readLesson(lesson.id, readLessonDirectory(lesson.directory), 1))).toEqual([])
  })

  // 을 or 를, 은 or 는 and so on depend on the last sound of the value.
  it('has no Korean particle right after a variable', () => {
    const text = [...readLessonDirectory(lesson.directory).values()].map((bytes) => Buffer.from(bytes)).join('\n')
    expect(text.match(/\{\{[A-Z]+\}\}`?([을를은는이가과와로]|으로) /g)).toBeNull()
  })
})

// built-in-rest.test.ts plays the others.
playLessons(lessons.filter(({ id }) => sampleLessons.includes(id)))

import { describe, expect, it } from 'vitest'
import { readLesson } from '../../lesson/read-lesson.ts'
import { lessonsIn, readLessonDirectory } from './lesson-directory.ts'
import { builtInLessons, testDirectory } from './test-directory.ts'

/** The English texts anywhere in a value that have no Korean beside them. */
function untranslated(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  if (!('en' in value)) return Object.values(value).flatMap(untranslated)
  // Commands and names need no translation.
  const isProse = /[a-z]+ [a-z]+ /i.test(String(value.en).replace(/`[^`]*`/g, ''))
  return isProse && !('ko' in value) ? [String(value.en)] : []
}

describe.each(lessonsIn(builtInLessons))('the lesson $id', (lesson) => {
  it('is translated', () => {
    expect(untranslated(readLesson(lesson.id, readLessonDirectory(lesson.directory), 1))).toEqual([])
  })

  // 을 or 를, 은 or 는 and so on depend on the last sound of the value.
  it('has no Korean particle right after a variable', () => {
    const text = [...readLessonDirectory(lesson.directory).values()].map((bytes) => Buffer.from(bytes)).join('\n')
    expect(text.match(/\{\{[A-Z]+\}\}`?([을를은는이가과와로]|으로) /g)).toBeNull()
  })

  it('fails its checks before the solution and after a wrong one, and passes them after the solution', async () => {
    const { transcript: _, ...report } = await testDirectory(lesson, 1)
    expect(report).toEqual({ id: lesson.id, problems: [], setupOk: true, failsBefore: true, passesAfter: true })
  })
})

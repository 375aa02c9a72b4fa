import { describe, expect, it } from 'vitest'
import { isShortTask } from '../../common/lesson/exam.ts'
import { isTeaching } from '../../common/lesson/lesson-kind.ts'
import { puzzleFacts } from '../../common/lesson/puzzles/puzzle-facts.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { retiredSoftware } from '../../workers/apimachinery/retired-software.ts'
import { playLessons } from '../testing/play-lessons.ts'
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

  it('uses nothing withdrawn, and says what is retired', () => {
    const files = [...readLessonDirectory(lesson.directory)].filter(([name]) => !name.startsWith('earlier-'))
    const text = files.map(([, bytes]) => Buffer.from(bytes)).join('\n')
    const used = retiredSoftware.filter(({ name }) => new RegExp(name, 'i').test(text))
    expect(used.filter(({ name, archive }) => archive || !new RegExp(`${name}.*retired`).test(text))).toEqual([])
  })

  // 을 or 를, 은 or 는 and so on depend on the last sound of the value.
  it('has no Korean particle right after a variable', () => {
    const text = [...readLessonDirectory(lesson.directory).values()].map((bytes) => Buffer.from(bytes)).join('\n')
    expect(text.match(/\{\{[A-Z]+\}\}`?([을를은는이가과와로]|으로) /g)).toBeNull()
  })
})

const all = lessons.map(({ id, directory }) => readLesson(id, readLessonDirectory(directory), 1))
const course = all.filter(isTeaching)

it.each(all.filter(({ exams }) => exams.length > 0))('the exam task $id is complete', (task) => {
  const [page] = task.pages
  const weights = [...(page?.verify?.text ?? '').matchAll(/^ *check .* (\d+)$/gm)].map(([, weight]) => Number(weight))
  expect(task).toMatchObject({ weight: expect.any(Number), cluster: { needsSsh: true }, pages: { length: 1 } })
  expect(task.minutes).toBeGreaterThanOrEqual(3)
  expect(task.minutes).toBeLessThanOrEqual(10)
  expect(task.docs).not.toEqual([])
  expect(weights.filter(Boolean).length).toBeGreaterThanOrEqual(isShortTask(task) ? 1 : 3)
  expect(weights).toContain(0)
  expect(page).toMatchObject({ view: expect.any(String), explanation: expect.anything() })
  expect(page?.alternatives).not.toEqual([])
  expect(page?.wrong.length).toBeGreaterThanOrEqual(2)
})

it.each(course)('the teaching lesson $id has a view for each step, observed predictions and a task', ({ pages }) => {
  const steps = pages.filter(({ type }) => type === 'step')
  const predicting = steps.filter(({ prediction }) => prediction)
  expect(steps.filter(({ view }) => !view)).toEqual([])
  expect(predicting.length).toBeGreaterThanOrEqual(2)
  expect(
    steps
      .filter(({ verify, hints, observation }) => verify && hints.length === 0 && !observation)
      .map(({ title }) => title?.en),
  ).toEqual([])
  for (const { prediction, observation, text } of predicting) {
    expect(observation?.outcomes.map(({ choice }) => choice)).toContain(prediction?.answers[0])
    expect(prediction?.replies).not.toContain(undefined)
    expect([text.en, text.ko]).toEqual(Array(2).fill(expect.stringContaining('<!-- predict -->')))
  }
  expect(steps.at(-1)?.hints.length).toBeGreaterThanOrEqual(2)
  expect(steps.at(-1)?.wrong).not.toEqual([])
  expect(pages.at(-1)?.type).toBe('finish')
})

it.each(Object.entries(puzzleFacts))('the puzzle %s leads to a lesson', (_, { lesson }) => {
  expect(course.map(({ id }) => id)).toContain(lesson)
})

// `npm run test:full` plays the others.
playLessons(
  lessons.filter(({ id }) => id === 'first-pod'),
  'authored',
)

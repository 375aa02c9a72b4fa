import { expect, it } from 'vitest'
import { newAttempt } from './attempt.ts'
import { earlierDepartures, hasDeparted } from './departure.ts'
import { toyLesson } from './testing/toy-lesson.ts'

const lesson = toyLesson({}, { solution: 'touch a\nls\ntouch b' })
const typed = (...lines: string[]) => lines.map((line) => ({ type: 'exec', line, atMs: 0 }) as const)
const attemptWith = (starts: number[], passed: number[]) => ({
  ...newAttempt('toy', lesson, false),
  entries: starts.map((inputCount) => ({ from: { inputCount, atMs: 0 } })),
  passed,
})

it.each([
  [['touch a', 'touch b'], false],
  [['kubectl get pods', 'touch  a', 'ls', 'ls'], false],
  [['touch b', 'touch a'], true],
  [['touch a', 'touch a', 'touch b'], true],
  [['touch a', 'touch c'], true],
])('%j departs from the solution: %s', (lines, expected) => {
  expect(hasDeparted(lesson, attemptWith([0], []), typed(...lines), 0)).toBe(expected)
})

it('lists a changed and a skipped step, which also affect a later one', () => {
  const attempt = attemptWith([0, 1, 3, 3], [0, 1])
  const inputs = typed('touch c', 'touch a', 'touch b')
  expect(earlierDepartures(lesson, attempt, inputs, 3)).toEqual([0, 2])
  expect(hasDeparted(lesson, attempt, inputs, 3)).toBe(true)
})

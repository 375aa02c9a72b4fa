import { expect, it } from 'vitest'
import { readingTimeMs } from './reading-time.ts'

it.each([
  ['Done.', 2_800],
  ['x'.repeat(80), 5_000],
  ['가'.repeat(40), 5_000],
  ['x'.repeat(500), 9_000],
])('holds a caption for a time that grows with its length (%#)', (sentence, ms) => {
  expect(readingTimeMs(sentence)).toBe(ms)
})

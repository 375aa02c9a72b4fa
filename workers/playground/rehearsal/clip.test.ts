import { expect, it } from 'vitest'
import { clipOf, largestBurst } from './clip.ts'

it.each([
  [[], undefined],
  [[1000], { fromMs: 1000, untilMs: 1000 }],
  [[1000, 40_000, 40_200, 44_000, 90_000, 90_200], { fromMs: 40_000, untilMs: 44_000 }],
])('the largest burst of failures at %j is %j', (times, burst) => {
  expect(largestBurst(times)).toEqual(burst)
})

it.each([
  [1000, { speed: 1, fromMs: 98_000, untilMs: 104_000 }],
  [64_000, { speed: 5, fromMs: 90_000, untilMs: 167_000 }],
  [400_000, { speed: 30, fromMs: 80_000, untilMs: 501_000 }],
])('failures that last %i ms are played as %j', (ms, clip) => {
  const limits = { fromMs: 80_000, untilMs: 501_000 }
  expect(clipOf('app', { fromMs: 100_000, untilMs: 100_000 + ms }, limits)).toEqual({ ...clip, view: 'app' })
})

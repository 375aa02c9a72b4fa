import { expect, it } from 'vitest'
import { rangesOf, valueLabels, verdictOf } from './compare-values.ts'
import type { Row } from './trial-rows.ts'

const numbers = { tookMs: 1, requests: 500, p95Ms: 1, podMs: 60_000, spanMs: 60_000, lastPods: 2 }
const row = (...counts: (number | 'unsettled')[]): Row => ({
  value: 0,
  trials: counts.map((failed) => ({
    outcome: failed === 'unsettled' ? { type: failed } : { type: 'done', numbers: { ...numbers, failed } },
    standIns: [],
  })),
})

it('sees no difference where ranges overlap, whatever the first seed says', () => {
  expect(verdictOf([row(143, 65, 202), row(94, 180, 75)], 'failed')).toEqual({ lower: [], higher: [] })
  expect(verdictOf([row(14, 18, 17), row(0, 0, 2), row(90, 98, 70)], 'failed')).toEqual({ lower: [1], higher: [2] })
})

it('says nothing before every seed has run', () => {
  expect(verdictOf([row(14, 18, 17), row(0)], 'failed')).toBeUndefined()
})

it('gives no numbers to a value that did not settle under one seed', () => {
  expect(rangesOf([row(3, 4, 5), row(0, 'unsettled', 0)], 'failed')).toEqual([[3, 5], undefined])
})

it('names blocks by what differs', () => {
  const words = { absent: 'not set', present: 'set' }
  const tolerating = (tolerationSeconds: number) => ['a', 'b'].map((key) => ({ key, tolerationSeconds }))
  expect(valueLabels([undefined, { sleep: { seconds: 5 } }], words)).toEqual(['not set', 'set'])
  expect(valueLabels([tolerating(10), tolerating(60)], words)).toEqual([
    'tolerationSeconds: 10',
    'tolerationSeconds: 60',
  ])
})

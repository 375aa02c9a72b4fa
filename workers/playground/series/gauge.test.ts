import { expect, test } from 'vitest'
import { Random } from '../../simulation/random.ts'
import { Gauge } from './gauge.ts'
import { maxPoints } from './merge-old.ts'
import { RequestSeries } from './request-series.ts'

test('a gauge weighs its values by time, and leaves gaps out', () => {
  const gauge = new Gauge()
  for (const [atMs, value] of [
    [1000, 9],
    [1000, 2],
    [1500, 6],
    [3000, undefined],
    [4500, 1],
  ] as const)
    gauge.set(atMs, value)
  const steps = { fromMs: 0, untilMs: 5000, stepMs: 1000 }
  expect(gauge.values(steps, 'mean')).toEqual([null, 4, 6, null, 1])
  expect(gauge.values(steps, 'lowest')).toEqual([null, 2, 6, null, 1])
  expect(gauge.values(steps, 'highest')).toEqual([null, 6, 6, null, 1])
})

const dayMs = 86_400_000

test('after a day, a gauge has a bounded number of points, the same mean and extremes, and exact recent values', () => {
  const [gauge, random] = [new Gauge(), new Random(1)]
  const values = Array.from({ length: dayMs / 2000 }, (_, step) => (step === 777 ? 5000 : 1 + random.below(100)))
  for (const [step, value] of values.entries()) gauge.set(step * 2000, value)
  expect(gauge.merged(Number.MAX_SAFE_INTEGER).length).toBeLessThanOrEqual(maxPoints)
  expect(gauge.between(0, dayMs, 'mean')).toBeCloseTo(values.reduce((sum, one) => sum + one) / values.length)
  expect([gauge.between(0, dayMs, 'lowest'), gauge.between(0, dayMs, 'highest')]).toEqual([1, 5000])
  expect(gauge.between(dayMs / 24, dayMs, 'highest')).toBe(100)
  expect(gauge.values({ fromMs: dayMs - 400_000, untilMs: dayMs, stepMs: 2000 }, 'mean')).toEqual(values.slice(-200))
})

test('after hours, requests keep their totals and percentiles', () => {
  const series = new RequestSeries()
  const count = 50_000
  for (let index = 0; index < count; index++)
    series.add(index * 250, 1 + (index % 100), index % 1001 === 0 ? 'timeout' : undefined)
  const untilMs = count * 250
  expect(series.points.length).toBeLessThanOrEqual(maxPoints)
  expect(series.between(0, untilMs)).toMatchObject({ succeeded: count - 50, failed: 50 })
  const { medianMs, p95Ms } = series.values({ fromMs: 0, untilMs, stepMs: untilMs })
  expect(Math.abs(Number(medianMs[0]) / 50.5 - 1)).toBeLessThan(0.03)
  expect(Math.abs(Number(p95Ms[0]) / 95.5 - 1)).toBeLessThan(0.03)
})

import { expect, it } from 'vitest'
import { RequestSeries } from './request-series.ts'

it('keeps failures and the counts between edges exact while it merges hours of points', () => {
  const series = new RequestSeries()
  const edges = [61_000, 127_000]
  const send = (fromSecond: number, untilSecond: number): void => {
    for (let second = fromSecond; second < untilSecond; second++)
      for (let count = 0; count <= second % 7; count++)
        series.add(1000 * second + count, 5, second >= 67 && second < 78 && count > 1 ? 'timeout' : undefined, edges)
  }
  send(0, 200)
  const before = series.between(61_000, 127_000)
  send(200, 20_000)
  expect(before.failures).toHaveLength(1)
  expect(series.between(61_000, 127_000)).toEqual(before)
  expect(series.points.length).toBeLessThanOrEqual(900)
})

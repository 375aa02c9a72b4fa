// A quantity over time. It stores only changes, so a value that holds costs nothing. Merging keeps the mean and both extremes.
import type { Values } from '../../contract/chart.ts'
import { maxPoints, mergeOld } from './merge-old.ts'

/** It holds until the next point. A point without a value begins a gap, and only a merged one has extremes. */
export type GaugePoint = readonly [atMs: number, mean?: number, lowest?: number, highest?: number]
export type Statistic = 'mean' | 'lowest' | 'highest'
export type Steps = { readonly fromMs: number; readonly untilMs: number; readonly stepMs: number }

export class Gauge {
  #points: GaugePoint[]

  constructor(points: readonly GaugePoint[] = []) {
    this.#points = [...points]
  }

  get startMs(): number {
    return this.#points[0]?.[0] ?? Number.POSITIVE_INFINITY
  }

  get points(): GaugePoint[] {
    return [...this.#points]
  }

  /** A second value for one instant replaces the first. */
  set(atMs: number, value: number | undefined): void {
    const points = this.#points
    if (points.at(-1)?.[0] === atMs) points.pop()
    if (points.at(-1)?.[1] === value) return
    points.push(value === undefined ? [atMs] : [atMs, value])
    if (points.length > maxPoints) this.#points = this.merged()
  }

  merged(limit?: number): GaugePoint[] {
    return mergeOld(this.#points, ([atMs]) => atMs, mergePoints, limit)
  }

  /** Over a span, without its gaps. */
  between(fromMs: number, untilMs: number, statistic: Statistic): number | undefined {
    return this.values({ fromMs, untilMs, stepMs: untilMs - fromMs }, statistic)[0] ?? undefined
  }

  spansAboveZero(untilMs: number): { readonly fromMs: number; readonly untilMs: number }[] {
    return this.#points.flatMap(([fromMs, mean], index) =>
      mean && fromMs < untilMs ? { fromMs, untilMs: this.#points[index + 1]?.[0] ?? untilMs } : [],
    )
  }

  values({ fromMs, untilMs, stepMs }: Steps, statistic: Statistic): Values {
    const points = this.#points
    const values: (number | null)[] = []
    let first = 0
    for (let startMs = fromMs; startMs < untilMs; startMs += stepMs) {
      const endMs = Math.min(untilMs, startMs + stepMs)
      while ((points[first + 1]?.[0] ?? endMs) <= startMs) first++
      let last = first
      while ((points[last]?.[0] ?? endMs) < endMs) last++
      const [, mean, lowest = mean, highest = mean] = mergePoints(points.slice(first, last), endMs, startMs)
      values.push({ mean, lowest, highest }[statistic] ?? null)
    }
    return values
  }
}

function mergePoints(points: readonly GaugePoint[], untilMs: number, fromMs = points[0]?.[0] ?? 0): GaugePoint {
  let [sum, spanMs, lowest, highest] = [0, 0, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
  for (const [index, [atMs, mean, low, high]] of points.entries()) {
    if (mean === undefined) continue
    const heldMs = (points[index + 1]?.[0] ?? untilMs) - Math.max(atMs, fromMs)
    sum += mean * heldMs
    spanMs += heldMs
    lowest = Math.min(lowest, low ?? mean)
    highest = Math.max(highest, high ?? mean)
  }
  if (spanMs === 0) return [fromMs]
  return lowest === highest ? [fromMs, lowest] : [fromMs, sum / spanMs, lowest, highest]
}

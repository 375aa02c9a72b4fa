// The requests to one target, counted in the second in which they end. Latency is a histogram, because percentiles cannot be merged.
import type { FailurePeriod, Loss, LossCount, RequestChart } from '../../contract/chart.ts'
import type { Steps } from './gauge.ts'
import { maxPoints, mergeOld } from './merge-old.ts'

type Counts<Key extends string | number> = Partial<Record<Key, number>>

export type RequestPoint = {
  readonly atMs: number
  readonly untilMs: number
  /** The successful requests, by bin. */
  readonly latencies: Counts<number>
  readonly failures: Counts<Loss>
}

/** A bin is 4.4% wide. */
const binsPerDoubling = 16
/** Failures that are closer than this belong to one period. */
const maxGapMs = 10_000
const maxExactPeriods = 40

export class RequestSeries {
  #points: RequestPoint[]

  constructor(points: readonly RequestPoint[] = []) {
    this.#points = [...points]
  }

  get startMs(): number {
    return this.#points[0]?.atMs ?? Number.POSITIVE_INFINITY
  }

  /** Merging keeps the counts exact between `edges`, and in the latest periods of failures, so that a result does not drift. */
  add(doneAtMs: number, latencyMs: number, cause: Loss | undefined, edges: readonly number[] = []): void {
    let point = this.#points.at(-1)
    if (!point || doneAtMs >= point.untilMs) {
      if (this.#points.length >= maxPoints) this.#points = this.#merged(edges)
      const atMs = Math.floor(doneAtMs / 1000) * 1000
      point = { atMs, untilMs: atMs + 1000, latencies: {}, failures: {} }
      this.#points.push(point)
    }
    if (cause) addTo(point.failures, cause, 1)
    else addTo(point.latencies, Math.round(Math.log2(Math.max(0.01, latencyMs)) * binsPerDoubling), 1)
  }

  /** Copies, since the last point still changes. */
  get points(): RequestPoint[] {
    return this.#points.map((point) => sumOf([point]))
  }

  #merged(edges: readonly number[]): RequestPoint[] {
    const periods = periodsOf(this.#points).slice(-maxExactPeriods)
    const all = [...edges, ...periods.flatMap(({ fromMs, untilMs }) => [fromMs, untilMs])]
    return mergeOld(
      this.#points,
      ({ atMs }) => atMs,
      (cell) => sumOf(cell),
      maxPoints,
      all,
    )
  }

  /** Of a merged point that reaches beyond the span, its share counts. */
  between(
    fromMs: number,
    untilMs: number,
  ): RequestChart['totals'] & Pick<RequestChart, 'failures'> & { readonly losses: readonly LossCount[] } {
    const points = within(this.#points, fromMs, untilMs)
    const { latencies, failures } = sumOf(points)
    return {
      succeeded: totalOf(latencies),
      failed: totalOf(failures),
      failures: periodsOf(points),
      losses: lossesOf(failures),
    }
  }

  values({ fromMs, untilMs, stepMs }: Steps): Pick<RequestChart, 'succeeded' | 'failed' | 'medianMs' | 'p95Ms'> {
    const points = this.#points
    const steps: RequestPoint[] = []
    let first = 0
    for (let atMs = fromMs; atMs < untilMs; atMs += stepMs) {
      const endMs = Math.min(untilMs, atMs + stepMs)
      while ((points[first]?.untilMs ?? endMs) <= atMs) first++
      let last = first
      while ((points[last]?.atMs ?? endMs) < endMs) last++
      steps.push({ ...sumOf(within(points.slice(first, last), atMs, endMs)), atMs, untilMs: endMs })
    }
    const rateOf = (key: 'latencies' | 'failures'): number[] =>
      steps.map((step) => (sum(step[key]) * 1000) / (step.untilMs - step.atMs))
    return {
      succeeded: rateOf('latencies'),
      failed: rateOf('failures'),
      medianMs: steps.map(({ latencies }) => percentile(latencies, 0.5)),
      p95Ms: steps.map(({ latencies }) => percentile(latencies, 0.95)),
    }
  }
}

function within(points: readonly RequestPoint[], fromMs: number, untilMs: number): RequestPoint[] {
  return points.flatMap((point) => {
    const [startMs, endMs] = [Math.max(fromMs, point.atMs), Math.min(untilMs, point.untilMs)]
    const share = (endMs - startMs) / (point.untilMs - point.atMs)
    if (share <= 0) return []
    return share === 1 ? point : { ...sumOf([point], share), atMs: startMs, untilMs: endMs }
  })
}

function sumOf(points: readonly RequestPoint[], share = 1): RequestPoint {
  const all = { atMs: points[0]?.atMs ?? 0, untilMs: points.at(-1)?.untilMs ?? 0, latencies: {}, failures: {} }
  for (const point of points)
    for (const key of ['latencies', 'failures'] as const)
      for (const [name, count = 0] of Object.entries(point[key])) addTo(all[key], name, count * share)
  return all
}

function periodsOf(points: readonly RequestPoint[]): FailurePeriod[] {
  const periods: RequestPoint[][] = []
  for (const point of points.filter(({ failures }) => sum(failures) > 0)) {
    const period = periods.at(-1)
    if (period && point.atMs - (period.at(-1)?.untilMs ?? 0) <= maxGapMs) period.push(point)
    else periods.push([point])
  }
  return periods.map((period) => {
    const { atMs, untilMs, failures } = sumOf(period)
    return {
      fromMs: atMs,
      untilMs,
      failed: Math.max(1, totalOf(failures)),
      causes: lossesOf(failures).map(({ loss }) => loss),
    }
  })
}

function lossesOf(failures: Counts<Loss>): LossCount[] {
  return Object.entries(failures)
    .map(([loss, count]) => ({ loss: loss as Loss, count: Math.ceil(count) }))
    .sort((a, b) => b.count - a.count)
}

function percentile(latencies: Counts<number>, fraction: number): number | null {
  let rest = sum(latencies) * fraction
  const bins = Object.keys(latencies).map(Number)
  for (const bin of bins.sort((a, b) => a - b)) {
    rest -= latencies[bin] ?? 0
    if (rest < 0) return 2 ** (bin / binsPerDoubling)
  }
  return null
}

function addTo<Key extends string | number>(counts: Counts<Key>, key: Key, count: number): void {
  counts[key] = (counts[key] ?? 0) + count
}

function sum(counts: Counts<string>): number {
  return Object.values(counts).reduce<number>((total, count = 0) => total + count, 0)
}

function totalOf(counts: Counts<string>): number {
  return Math.round(sum(counts))
}

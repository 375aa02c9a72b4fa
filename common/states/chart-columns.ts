import type { ChartModel } from '#workers/contract/chart.ts'

export type ChartColumns = { timeMs: number[] } & Record<string, (number | null)[]>

/** A chart's numbers, with the start of each step as `timeMs`. */
export function chartColumns({ fromMs, untilMs, stepMs, requests, series }: ChartModel): ChartColumns {
  const { succeeded, failed, medianMs, p95Ms } = requests ?? {}
  const columns = Object.entries({ succeeded, failed, medianMs, p95Ms, ...series }).flatMap(([name, values]) =>
    values ? [[name, values.map((value) => value && Math.round(value * 1000) / 1000)] as const] : [],
  )
  const timeMs = Array.from({ length: Math.ceil((untilMs - fromMs) / stepMs) }, (_, step) => fromMs + step * stepMs)
  return { timeMs, ...Object.fromEntries(columns) }
}

export function chartCsv(chart: ChartModel): string {
  const columns = chartColumns(chart)
  const rows = columns.timeMs.map((_, step) => Object.values(columns).map((values) => values[step]))
  return [Object.keys(columns), ...rows].map((row) => `${row.join()}\r\n`).join('')
}

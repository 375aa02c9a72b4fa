// Draws other runs into a chart as faint curves, on axes that hold for all of them.
import type { Lane } from '#common/drawing/chart/lanes.ts'
import type { ChartModel, Values } from '#workers/contract/chart.ts'
import type { Reader } from '../kit/scene-picture.ts'
import { hasLane, type LaneName, lanesByName, peakOf, tellingLanes } from './chart-lanes.ts'

/** Adding `shiftMs` to one of its times gives the time of the main chart. */
export type OtherRun = { readonly label: string; readonly chart: ChartModel; readonly shiftMs: number }

/** The same whichever of the charts is the main one. */
export function comparedLanes(charts: readonly ChartModel[]): LaneName[] {
  const names = new Set<LaneName>(['requests', 'pods', ...charts.flatMap(tellingLanes)])
  return [...names].filter((name) => charts.every((chart) => hasLane(chart, name)))
}

/** Where the last of them ends. */
export function endOfAll({ untilMs }: ChartModel, others: readonly OtherRun[]): number {
  return Math.max(untilMs, ...others.map(({ chart, shiftMs }) => chart.untilMs + shiftMs))
}

export function withOthers(
  lane: Lane,
  name: LaneName,
  main: ChartModel,
  others: readonly OtherRun[],
  words: Reader['text'],
): Lane {
  const steps = Math.ceil((endOfAll(main, others) - main.fromMs) / main.stepMs)
  const lanes = others.flatMap((other) => {
    const own = lanesByName[name](other.chart, 0, words)
    return own ? { ...other, own } : []
  })
  const resampled = (values: Values, { chart: { fromMs, stepMs }, shiftMs }: OtherRun): Values =>
    Array.from(
      { length: steps },
      (_, step) => values[Math.floor((main.fromMs + (step + 0.5) * main.stepMs - shiftMs - fromMs) / stepMs)] ?? null,
    )
  const peaks = lanes.flatMap(({ own }) =>
    own.layers.flatMap(({ values, isOptional }) => (isOptional ? [] : peakOf(values))),
  )
  return {
    ...lane,
    minTop: Math.max(lane.minTop, ...peaks),
    others: lanes.map((one) => ({ label: one.label, values: resampled(one.own.main, one) })),
  }
}

// A chart as a picture: which lanes fit, and the same content in sentences.
import type { Lane } from '#common/drawing/chart/lanes.ts'
import { type ChartLayout, chartHeights, layOutChart } from '#common/drawing/chart/lay-out-chart.ts'
import type { Size } from '#common/drawing/scene/layout.ts'
import { requestsSentence, resultSentence } from '#common/wording/results.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { timeText } from '#src/state/time/time-text.ts'
import type { ChartModel } from '#workers/contract/chart.ts'
import type { Reader, ScenePicture } from '../kit/scene-picture.ts'
import { actionAnnotations, actionText } from './annotations.ts'
import { hasLane, type LaneName, laneNames, lanesByName, peakOf, tellingLanes } from './chart-lanes.ts'
import { endOfAll, type OtherRun, withOthers } from './compared-lanes.ts'

/** What the user has added or hidden. */
export type LaneChoices = Readonly<Partial<Record<LaneName, boolean>>>

export type ChartOptions = Pick<Reader, 'text' | 'language'> & {
  readonly hue: number | undefined
  /** The readings are of this moment. */
  readonly atMs: number
  /** The most important first. Those that do not fit are left out. */
  readonly lanes: readonly LaneName[]
  /** With these, the axis ends where the data does. */
  readonly others?: readonly OtherRun[] | undefined
}

/** A whole pane also has room for lanes that only show that all is well. */
export function wantedLanes(chart: ChartModel, isWholePane: boolean, choices: LaneChoices = {}): LaneName[] {
  const usual: readonly LaneName[] = chart.series.existing ? ['pods', 'latency'] : ['cpu', 'memory', 'latency']
  const all = [...laneNames.filter((name) => choices[name]), ...tellingLanes(chart), ...(isWholePane ? usual : [])]
  return [...new Set(all)].filter((name) => choices[name] !== false && hasLane(chart, name))
}

export function chartLayout(
  chart: ChartModel,
  { text, language, hue, atMs, lanes: wanted, others }: ChartOptions,
  pane: Size,
): ChartLayout & { readonly reading: string } {
  const { fromMs, untilMs, stepMs } = chart
  const toMs = others ? endOfAll(chart, others) : chart.toMs
  const least = chartHeights(pane.width)
  const shown = wanted.slice(0, Math.max(1, Math.floor((pane.height - least.frame) / least.lane)))
  const step = Math.max(0, Math.floor((Math.min(atMs, untilMs - 1) - fromMs) / stepMs))
  const lanes = laneNames.flatMap((name) => {
    const lane = shown.includes(name) && lanesByName[name](chart, step, text)
    return !lane ? [] : others ? withOthers(lane, name, chart, others, text) : lane
  })
  const actions = actionAnnotations(chart, text)
  const clock = (ms: number): string => timeText(ms, 0)
  const happenings = [...actions, ...lanes.flatMap(({ annotations }) => annotations)]
    .sort((a, b) => a.atMs - b.atMs)
    .map((one) => ({ atMs: one.atMs, fact: text(chartText).at(clock(one.atMs), one.texts[0] ?? '') }))
  const facts = [...lanes.map(readingOf), ...happenings.map(({ fact }) => fact)]
  const reached = happenings.filter((one) => one.atMs <= atMs).slice(-1)
  const reading = [...lanes.map(readingOf), ...reached.map(({ fact }) => fact)].join(', ')
  const name = chartSummary(chart, { text, language })
  const content = { name, facts, hue, fromMs, untilMs, toMs, stepMs, lanes, actions, timeText: clock }
  return { ...layOutChart(content, pane), reading }
}

function readingOf({ title, reading, remark = '' }: Lane): string {
  return `${title} ${reading} ${remark}`.trim()
}

/** The latest result, or else the totals of the span. */
export function chartSummary(chart: ChartModel, { text: words, language }: Pick<Reader, 'text' | 'language'>): string {
  const { requests, series, results } = chart
  const text = words(chartText)
  const result = results.at(-1)
  const [action] = result?.actions ?? []
  if (result && action && result.requests > 0)
    return `${text.after(actionText(action, words), timeText(result.atMs, 0))} ${resultSentence(result)[language]}`
  const { succeeded = 0, failed = 0 } = requests?.totals ?? {}
  const peaks = (['cpu', 'memory'] as const).map((name) => {
    const lane = !series.existing && lanesByName[name](chart, 0, words)
    return lane && text.peak(lane.title, lane.format(peakOf(series[name])))
  })
  return [
    succeeded + failed > 0 && requestsSentence(succeeded + failed, failed, undefined)[language],
    series.existing && text.mostPods(peakOf(series.existing)),
    ...peaks,
  ]
    .filter(Boolean)
    .join(' ')
}

const stillLaneHeight = 96

/** For a file. Its axis ends where its data does. */
export const chartPicture: ScenePicture<'charts'> = {
  layOut({ chart, atMs }, { text, language }, { width, height }) {
    if (!chart) return { width, height: 0, elements: [], lines: [] }
    const lanes = wantedLanes(chart, true)
    const pane = { width, height: Math.min(height, chartHeights(width).frame + lanes.length * stillLaneHeight) }
    const toMs = Math.max(chart.untilMs, chart.fromMs + chart.stepMs)
    return chartLayout({ ...chart, toMs }, { text, language, hue: undefined, atMs, lanes }, pane)
  },
  caption: ({ chart }, context) => (chart && chartSummary(chart, context)) || context.text(chartText).empty,
}

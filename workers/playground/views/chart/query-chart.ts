// Resamples the series of one subject for a chart.
import type { SecretMask } from '#common/recording/secrets.ts'
import type {
  ActionEvent,
  ChartEvent,
  ChartModel,
  ChartRequest,
  ChartSubject,
  Quantity,
  Values,
} from '#workers/contract/chart.ts'
import { actionResults } from '../../series/action-results.ts'
import type { Gauge, Statistic, Steps } from '../../series/gauge.ts'
import { revisionPrefix } from '../../series/series-log.ts'
import { actionsKey, keyOfSubject, type SeriesStore } from '../../series/series-store.ts'

export type ChartQuery = ChartRequest & {
  readonly subject: ChartSubject | undefined
  /** Of the traffic. */
  readonly target: string | undefined
  /** Nothing earlier is shown. */
  readonly sinceMs: number
  /** The chart includes this moment. */
  readonly atMs: number
  /** The end of the run. */
  readonly headMs: number
}

const minute = 60_000
const axisMinutes = [1, 2, 3, 4, 6, 8, 10, 12, 15, 20, 30, 45, 60, 90]
const stepSeconds = [1, 2, 3, 4, 5, 10, 15, 20, 30]
const maxSteps = 180
/** Shorter waits explain nothing. */
const minWaitMs = 5000

export function queryChart(store: SeriesStore, query: ChartQuery, mask: SecretMask): ChartModel | undefined {
  const { subject, target } = query
  const knownMs = query.showsFuture ? query.headMs : query.atMs
  const own = subject && store.subjects.get(keyOfSubject(subject))
  const { gauges = new Map<string, Gauge>(), events = [] } = own ?? {}
  const requests = target === undefined ? undefined : store.requests.get(target)
  const startMs = Math.min(
    requests?.startMs ?? Number.POSITIVE_INFINITY,
    ...[...gauges.values()].map((one) => one.startMs),
  )
  if (startMs > knownMs) return undefined
  const { toMs, ...steps } = axisOf(Math.max(startMs, Math.min(query.sinceMs, knownMs)), knownMs, query)
  const { fromMs, untilMs } = steps
  const { failures = [], succeeded = 0, failed = 0 } = requests?.between(fromMs, untilMs) ?? {}
  const marks = (store.subjects.get(actionsKey)?.events ?? []).filter(
    (one) => one.type !== 'action' || one.what !== 'traffic' || one.values['target'] === target,
  )
  const actions = marks.flatMap((one) =>
    one.type === 'action' && one.atMs > query.sinceMs && one.atMs <= query.atMs ? one : [],
  )
  return {
    ...(subject && { subject }),
    ...steps,
    toMs,
    ...(requests &&
      target && { requests: { target, ...requests.values(steps), totals: { succeeded, failed }, failures } }),
    ...seriesOf(gauges, steps),
    events: [...marks, ...events]
      .flatMap((event) => clipped(event, fromMs, Math.min(knownMs, toMs)) ?? [])
      .map((event) => (event.type === 'action' ? masked(event, mask) : event))
      .sort((a, b) => a.atMs - b.atMs),
    results: actionResults(actions, own, requests, query.atMs).map((result) => ({
      ...result,
      actions: result.actions.map((one) => masked(one, mask)),
    })),
  }
}

function masked(action: ActionEvent, mask: SecretMask): ActionEvent {
  return action.what === 'exec' ? { ...action, values: { line: mask(String(action.values['line'])) } } : action
}

/** The axis grows in a few steps up to `spanMs`, and then moves on by a third at a time. */
function axisOf(
  startMs: number,
  knownMs: number,
  { atMs, headMs, spanMs }: ChartQuery,
): Steps & { readonly toMs: number } {
  const firstMs = Math.floor(startMs / 10_000) * 10_000
  const wholeMs = headMs - firstMs
  const fittingMs =
    (axisMinutes.find((one) => one * minute >= wholeMs) ?? Math.ceil(wholeMs / (60 * minute)) * 60) * minute
  const axisMs = Math.min(fittingMs, spanMs)
  const pageMs = axisMs / 3
  const pages = Math.min(Math.ceil((wholeMs - axisMs) / pageMs), Math.floor((atMs - firstMs) / pageMs))
  const fromMs = firstMs + Math.max(0, pages) * pageMs
  const stepMs =
    1000 * (stepSeconds.find((one) => axisMs / 1000 / one <= maxSteps) ?? Math.ceil(axisMs / maxSteps / minute) * 60)
  return {
    fromMs,
    untilMs: Math.min(fromMs + axisMs, Math.floor(knownMs / 1000) * 1000),
    toMs: fromMs + axisMs,
    stepMs,
  }
}

function seriesOf(gauges: ReadonlyMap<string, Gauge>, steps: Steps): Pick<ChartModel, 'series' | 'revisions'> {
  const series: Partial<Record<Quantity, Values>> = {}
  const revisions: { readonly images: string; readonly values: Values }[] = []
  for (const [name, gauge] of gauges) {
    if (name === 'unsettled') continue
    const isRevision = name.startsWith(revisionPrefix)
    const values = gauge.values(steps, isRevision ? 'lowest' : statisticOf(name))
    if (isRevision && values.some(Boolean)) revisions.push({ images: name.split(' ')[2] ?? '', values })
    else if (!isRevision && values.some((value) => value !== null)) series[name as Quantity] = values
  }
  const [newest, earlier] = revisions.reverse()
  if (!newest || !earlier) return { series }
  series.servingEarlier = (series.serving ?? []).map((count, step) =>
    revisions.some((one) => one !== newest && one.values[step]) && count !== null
      ? Math.max(0, count - (newest.values[step] ?? 0))
      : 0,
  )
  return { series, ...(newest.images !== earlier.images && { revisions: [newest.images, earlier.images] }) }
}

function statisticOf(quantity: string): Statistic {
  if (quantity === 'ready' || quantity === 'serving') return 'lowest'
  return quantity === 'cpu' || quantity === 'throttled' ? 'mean' : 'highest'
}

/** As it was known at `untilMs`. The length of a back-off is known from its start. */
function clipped(event: ChartEvent, fromMs: number, untilMs: number): ChartEvent | undefined {
  if (event.atMs > untilMs) return undefined
  if (event.type !== 'wait') return event.atMs >= fromMs ? event : undefined
  const { untilMs: endMs = Number.POSITIVE_INFINITY, ...open } = event
  if (endMs < fromMs || Math.min(endMs, untilMs) - event.atMs < minWaitMs) return undefined
  return endMs > untilMs && event.wait !== 'back-off' ? open : event
}

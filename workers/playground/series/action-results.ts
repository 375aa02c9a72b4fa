// What followed the user's actions. A result says "after", not "because": it covers what was unsettled soon after an action, and
// an action that comes while that lasts joins it.
import type { ActionEvent, ActionResult } from '../../contract/chart.ts'
import type { RequestSeries } from './request-series.ts'
import type { SubjectSeries } from './series-store.ts'

type Span = { readonly fromMs: number; readonly untilMs: number }

/** A controller or a probe can take this long to react. */
const reactionMs = 30_000
/** After this long without a change or a failure, it is over. */
const quietMs = 5000
const maxResults = 10

/** Oldest first. An action that nobody could notice has none. */
export function actionResults(
  actions: readonly ActionEvent[],
  subject: SubjectSeries | undefined,
  requests: RequestSeries | undefined,
  nowMs: number,
): ActionResult[] {
  const disturbances = disturbancesSince(actions[0]?.atMs ?? nowMs, subject, requests, nowMs)
  const groups: { actions: ActionEvent[]; untilMs: number }[] = []
  for (const [index, action] of actions.entries()) {
    const nextMs = actions[index + 1]?.atMs ?? Number.POSITIVE_INFINITY
    const open = groups.at(-1)
    const group = open && open.untilMs > action.atMs ? open : { actions: [], untilMs: action.atMs }
    for (const { fromMs: startMs, untilMs } of disturbances) {
      // A load goes on acting until it is changed.
      const reachMs = action.what === 'traffic' ? nextMs : Math.max(action.atMs + reactionMs, group.untilMs + quietMs)
      if (startMs < Math.min(nextMs, reachMs)) group.untilMs = Math.max(group.untilMs, Math.min(nowMs, untilMs))
    }
    group.actions.push(action)
    if (group !== open && group.untilMs > action.atMs) groups.push(group)
  }
  return groups.slice(-maxResults).map((group) => ({
    actions: group.actions,
    ...resultOf(group.actions[0]?.atMs ?? 0, group.untilMs, subject, requests, nowMs),
  }))
}

/** Of everything that was unsettled from `atMs` on. */
export function resultSince(
  atMs: number,
  subject: SubjectSeries | undefined,
  requests: RequestSeries | undefined,
  nowMs: number,
): Omit<ActionResult, 'actions'> {
  const ends = disturbancesSince(atMs, subject, requests, nowMs).map(({ untilMs }) => Math.min(nowMs, untilMs))
  return resultOf(atMs, Math.max(atMs + 1, ...ends), subject, requests, nowMs)
}

function disturbancesSince(
  fromMs: number,
  subject: SubjectSeries | undefined,
  requests: RequestSeries | undefined,
  nowMs: number,
): Span[] {
  return [
    ...(subject?.gauges.get('unsettled')?.spansAboveZero(nowMs) ?? []),
    // A failure in the second of an action belongs to that action, and not to the one before.
    ...(requests?.between(floorOf(fromMs), ceilOf(nowMs)).failures ?? []).map((one) => ({
      ...one,
      fromMs: one.fromMs + 999,
    })),
  ].sort((a, b) => a.fromMs - b.fromMs)
}

function resultOf(
  atMs: number,
  untilMs: number,
  subject: SubjectSeries | undefined,
  requests: RequestSeries | undefined,
  nowMs: number,
): Omit<ActionResult, 'actions'> {
  const {
    succeeded = 0,
    failed = 0,
    failures = [],
    losses = [],
  } = requests?.between(floorOf(atMs), ceilOf(untilMs)) ?? {}
  const [fewestServing, mostExisting] = [
    succeeded + failed > 0 ? subject?.gauges.get('serving')?.between(atMs, untilMs, 'lowest') : undefined,
    subject?.gauges.get('existing')?.between(atMs, untilMs, 'highest'),
  ]
  return {
    atMs,
    tookMs: untilMs - atMs,
    isOver: nowMs - untilMs >= quietMs,
    requests: succeeded + failed,
    failed,
    failingMs: failures.reduce((sum, period) => sum + period.untilMs - period.fromMs, 0),
    losses,
    ...(fewestServing !== undefined && { fewestServing }),
    ...(mostExisting !== undefined && { mostExisting }),
  }
}

/** Requests are counted by the second. */
const floorOf = (ms: number): number => Math.floor(ms / 1000) * 1000
const ceilOf = (ms: number): number => Math.ceil(ms / 1000) * 1000

import type { ReviewEntry } from '../../contract/review.ts'
import type { TrafficRequest } from '../../contract/traffic.ts'
import type { FlowLog } from '../../playground/traffic/flow-log.ts'

type Span = { readonly fromMs: number; readonly firstChangeMs: number; readonly untilMs: number }

/** Failures that are closer than this belong to one period. */
const maxGapMs = 10_000

/** The periods in which a flow's requests failed, and the end of each. */
export function failureEntries(flow: FlowLog, { fromMs, firstChangeMs, untilMs }: Span): ReviewEntry[] {
  const finished = flow
    .sentBetween(fromMs, untilMs)
    .filter(({ doneAtMs = Number.POSITIVE_INFINITY }) => doneAtMs <= untilMs)
  const periods: TrafficRequest[][] = []
  for (const request of finished.filter(({ failure }) => failure)) {
    const period = periods.at(-1)
    if (period && request.sentAtMs - (period.at(-1)?.sentAtMs ?? 0) <= maxGapMs) period.push(request)
    else periods.push([request])
  }
  const { target } = flow.fault
  return periods.flatMap((period): ReviewEntry[] => {
    const { sentAtMs = 0, doneAtMs = 0, failure } = period[0] ?? {}
    const recovery = finished.find((one) => one.sentAtMs > (period.at(-1)?.sentAtMs ?? 0) && !one.failure)
    return [
      {
        atMs: doneAtMs,
        type: 'failures',
        target,
        count: period.length,
        error: failure?.error ?? '',
        isHarm: sentAtMs >= firstChangeMs,
      },
      ...(recovery ? [{ atMs: recovery.sentAtMs, type: 'recovery', target } as const] : []),
    ]
  })
}

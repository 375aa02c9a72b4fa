// Chooses the part of a rehearsal that Watch plays.
import type { RehearsalRun } from '../../contract/rehearsal.ts'

export type Span = { readonly fromMs: number; readonly untilMs: number }

/** Failures that are further apart belong to different incidents. */
const maxGapMs = 5000
const speeds = [1, 2, 5, 10]
const maxSpeed = 30
// These two are in real time.
const maxPlayMs = 30_000
const leadInMs = 2000
const tailMs = 3000

/** The run of failures that has the most. `times` are in ascending order. */
export function largestBurst(times: readonly number[]): Span | undefined {
  const bursts: number[][] = []
  for (const [index, atMs] of times.entries()) {
    if (atMs - (times[index - 1] ?? Number.NEGATIVE_INFINITY) > maxGapMs) bursts.push([])
    bursts.at(-1)?.push(atMs)
  }
  const [largest] = bursts.sort((a, b) => b.length - a.length)
  return largest && { fromMs: largest[0] ?? 0, untilMs: largest.at(-1) ?? 0 }
}

/** `span` with a little before and after it, within `limits`. */
export function clipOf(view: string, span: Span, limits: Span): RehearsalRun['clip'] {
  const speed = speeds.find((one) => (span.untilMs - span.fromMs) / one <= maxPlayMs) ?? maxSpeed
  return {
    view,
    speed,
    fromMs: Math.max(limits.fromMs, span.fromMs - leadInMs * speed),
    untilMs: Math.min(limits.untilMs, span.untilMs + tailMs),
  }
}

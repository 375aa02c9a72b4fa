// Maps wall-clock time to virtual time: it decides how far to run in each slice of real time. It affects only when
// things are shown, so the trace is the same at every speed.
import type { Speed } from '../../contract/playback.ts'

/**
 * The latest user-caused message, for which Auto speed slows down: its arrival, its latency in virtual time, and how
 * long it should be visible in real time.
 */
export type Tale = { readonly arrivesAtMs: number; readonly tookMs: number; readonly screenMs: number }

/** Virtual ms per real ms at Auto speed, between user-caused messages. */
const storyQuietRate = 12
/** The same while requests are sent: an outage of ten seconds must be long enough to see. */
const trafficQuietRate = 3
/** After this much virtual time without a user-caused message, Auto speed returns to real time. */
const storyOverMs = 120_000
/**
 * The most real time that is caught up after a delay. Timers in a background tab fire once a second, which must not
 * slow the run, but a computer that slept all night must not have to simulate the night.
 */
const maxCatchUpMs = 1_000

/** A walkthrough holds each of its steps, so the messages between them pass this much faster. */
const walkthroughBoost = 5
/** The rate reported while a step is held. Zero would mean paused. */
const heldRate = 1e-6

/**
 * Near a lesson's moment, virtual time moves at most its distance from the moment in this much real time. It therefore
 * almost stands for 0.8 s, and takes another 1.8 s for each tenfold distance: 8 ms, 80 ms, 800 ms.
 */
const momentScaleMs = 800
const slowestRates = { before: 0.05, after: 0.001 }

export class Pacer {
  speed: Speed = 1
  /** At Auto speed: the virtual time that a walkthrough allows for now, or undefined if none is under way. */
  limit: (wallMs: number) => number | undefined = () => undefined
  hasTraffic: () => boolean = () => false
  /** The virtual time around which playback slows down, at any speed. */
  momentMs: number | undefined
  #limitMs: number | undefined
  #lastWallMs = 0

  /** Restarts the wall-clock measurement, at the start and after a pause. */
  reset(wallMs: number): void {
    this.#lastWallMs = wallMs
  }

  /** The virtual time to reach by real time `wallMs`. */
  target(nowMs: number, wallMs: number, tale: Tale): number {
    const elapsedMs = Math.min(Math.max(0, wallMs - this.#lastWallMs), maxCatchUpMs)
    this.#lastWallMs = wallMs
    this.#limitMs = this.speed === 'story' ? this.limit(wallMs) : undefined
    const { momentMs = 0 } = this
    const target = Math.min(
      nowMs + elapsedMs * this.rate(nowMs, tale),
      this.#limitMs ?? Number.POSITIVE_INFINITY,
      nowMs < momentMs ? momentMs : Number.POSITIVE_INFINITY,
    )
    // Never pass the arrival of the message that time is slowed for.
    return this.speed === 'story' && nowMs < tale.arrivesAtMs ? Math.min(target, tale.arrivesAtMs) : target
  }

  /** The current rate, in virtual ms per real ms. */
  rate(nowMs: number, tale: Tale): number {
    const distanceMs = nowMs - (this.momentMs ?? Number.POSITIVE_INFINITY)
    const slowRate = Math.max(Math.abs(distanceMs) / momentScaleMs, slowestRates[distanceMs < 0 ? 'before' : 'after'])
    return Math.min(slowRate, this.#usualRate(nowMs, tale))
  }

  #usualRate(nowMs: number, tale: Tale): number {
    if (this.speed !== 'story') return this.speed
    return Math.min(this.#autoRate(nowMs, tale), this.hasTraffic() ? trafficQuietRate : Number.POSITIVE_INFINITY)
  }

  #autoRate(nowMs: number, tale: Tale): number {
    if (this.#limitMs === undefined) return storyRate(nowMs, tale)
    if (this.#limitMs <= nowMs) return heldRate
    return nowMs < tale.arrivesAtMs ? walkthroughBoost * storyRate(nowMs, tale) : storyQuietRate
  }
}

function storyRate(nowMs: number, { arrivesAtMs, tookMs, screenMs }: Tale): number {
  if (nowMs < arrivesAtMs) return Math.min(storyQuietRate, Math.max(tookMs, 0.02) / screenMs)
  return nowMs - arrivesAtMs < storyOverMs ? storyQuietRate : 1
}

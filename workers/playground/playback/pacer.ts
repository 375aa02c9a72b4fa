// Wall clock to virtual time: how far to run in each slice of real time. It decides only when things are shown, never
// what happens: the trace is the same at every pace.
import type { Speed } from '../../contract/playback.ts'

/**
 * What the pacer must know of the tale in progress: the newest message that goes back to a person's action, how long it
 * is under way in virtual time, and how long it should be seen.
 */
export type Tale = { readonly arrivesAtMs: number; readonly tookMs: number; readonly screenMs: number }

/** Virtual ms a real ms in the quiet stretches of a story. */
const storyQuietRate = 12
/** The same while requests are sent: an outage of ten seconds must be long enough to see. */
const trafficQuietRate = 3
/** Virtual ms without a message of the tale after which it is over: from then on time passes as it does. */
const storyOverMs = 120_000
/**
 * After a pause of the browser, at most this much real time is caught up: timers of a tab in the background fire once a
 * second, which must not slow it down, and a computer that slept for a night must not have to run a night.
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

  /** Begins counting real time anew: after a pause, or at the start. */
  reset(wallMs: number): void {
    this.#lastWallMs = wallMs
  }

  /** Virtual time to have reached at real time `wallMs`. */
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

  /** Virtual ms a real ms just now. */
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

// When a flow's requests are sent. Only arithmetic is used, because browsers differ in `Math.log` and `Math.sin`.
import type { LoadShape, TrafficFault } from '../../contract/fault.ts'
import { Random } from '../../simulation/random.ts'

/** Of `perSecond`, which is the peak. */
const baseShare = 0.1
const rampMs = 120_000
const spikeStartMs = 20_000
const spikeMs = 180_000
const waveMs = 240_000

/** From 0 at the base to 1 at the peak. */
const levels: Readonly<Record<LoadShape, (elapsedMs: number) => number>> = {
  steady: () => 1,
  ramp: (ms) => Math.min(1, ms / rampMs),
  spike: (ms) => Number(ms >= spikeStartMs && ms < spikeStartMs + spikeMs),
  wave(ms) {
    const rise = 1 - Math.abs((2 * (ms % waveMs)) / waveMs - 1)
    return rise * rise * (3 - 2 * rise)
  },
}

/**
 * Returns a function that gives the time of the request after the one at `atMs`. Plain traffic is evenly spaced. Shaped load has
 * a random stream of its own, so that it is the same whatever else the cluster does.
 */
export function arrivalsOf(fault: TrafficFault, seed: number, sinceMs: number): (atMs: number) => number {
  const { target, shape, perSecond } = fault
  const gapMs = 1000 / perSecond
  if (!shape) return (atMs) => atMs + gapMs
  const random = new Random(seed, `load ${target}`)
  return (atMs) => {
    let nextMs = atMs
    // Steps of the peak's gap, so that a slow stretch does not reach past the start of a spike.
    for (let owed = random.between(0, 2); owed > 0; ) {
      const share = baseShare + (1 - baseShare) * levels[shape](nextMs - sinceMs)
      nextMs += gapMs * Math.min(1, owed / share)
      owed -= share
    }
    return nextMs
  }
}

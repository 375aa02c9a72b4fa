// Virtual time between frames, as a pure function of the last frames and the wall clock.
import type { Frame } from '#workers/contract/frame.ts'

/** The displayed time is interpolated between two virtual times over a real duration, and then holds until the next frame. */
export type VirtualClock = {
  readonly fromMs: number
  readonly toMs: number
  readonly atWallMs: number
  readonly overMs: number
}

export const startClock: VirtualClock = { fromMs: 0, toMs: 0, atWallMs: 0, overMs: 0 }

/** The bounds on the interpolation time between two frames, in real ms. */
const shortestMs = 8
export const longestGapMs = 280
/** The duration of a single step's animation, in real ms. */
const stepMs = 620

/**
 * The display lags one frame behind the simulation, so it never extrapolates or runs backward. After a step, it first jumps to
 * the send time of the delivered message, so that the message's whole path is animated.
 */
export function followClock(clock: VirtualClock, frame: Frame, wallMs: number): VirtualClock {
  const shown = virtualNow(clock, wallMs)
  if (frame.number === 1 || frame.isJump || frame.nowMs < clock.toMs)
    return { fromMs: frame.nowMs, toMs: frame.nowMs, atWallMs: wallMs, overMs: 0 }
  if (frame.nowMs === clock.toMs) return clock
  const isStep = frame.rate === 0 && shown === clock.toMs
  if (isStep) {
    const from = Math.max(shown, lastSentBefore(frame))
    return { fromMs: Math.min(from, frame.nowMs), toMs: frame.nowMs, atWallMs: wallMs, overMs: stepMs }
  }
  const overMs = Math.max(shortestMs, Math.min(longestGapMs, wallMs - clock.atWallMs))
  return { fromMs: shown, toMs: frame.nowMs, atWallMs: wallMs, overMs }
}

export function virtualNow({ fromMs, toMs, atWallMs, overMs }: VirtualClock, wallMs: number): number {
  const part = overMs > 0 ? Math.max(0, (wallMs - atWallMs) / overMs) : 1
  return part >= 1 ? toMs : fromMs + (toMs - fromMs) * part
}

/** The send time of the last message that arrived in this frame, or -Infinity if none arrived. */
function lastSentBefore(frame: Frame): number {
  let sent = -Infinity
  let arrived = -Infinity
  for (const message of frame.messages)
    if (message.arrivesAtMs <= frame.nowMs && message.arrivesAtMs >= arrived) {
      arrived = message.arrivesAtMs
      sent = message.sentAtMs
    }
  return sent
}

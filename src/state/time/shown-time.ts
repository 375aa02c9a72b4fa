// One timer for all counters and progress indicators that follow virtual time, so that they render in the same frame.
import { shownMs } from './playback.ts'

/** Digits that change faster than this are unreadable. */
const everyMs = 100

const listeners = new Set<(nowMs: number, beat: number) => void>()
let timer: ReturnType<typeof setInterval> | undefined
let reportedMs = Number.NaN
let beat = 0

/**
 * Calls `listener` now, and then several times a second while the displayed virtual time changes. `beat` counts the ticks, so
 * that expensive renderers can alternate.
 */
export function onShownTime(listener: (nowMs: number, beat: number) => void): () => void {
  listener(shownMs(), beat)
  listeners.add(listener)
  timer ??= setInterval(notify, everyMs)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0) return
    clearInterval(timer)
    timer = undefined
  }
}

function notify(): void {
  const nowMs = shownMs()
  if (nowMs === reportedMs) return
  reportedMs = nowMs
  beat += 1
  for (const listener of listeners) listener(nowMs, beat)
}

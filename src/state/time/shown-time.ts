// One timer for everything that counts or creeps with virtual time: what changes together is drawn in one frame.
import { shownMs } from './playback.ts'

/** Digits that change faster are a blur. */
const everyMs = 100

const listeners = new Set<(nowMs: number, beat: number) => void>()
let timer: ReturnType<typeof setInterval> | undefined
let reportedMs = Number.NaN
let beat = 0

/**
 * Calls `listener` now, and then some times a second while the virtual time that is shown changes. `beat` counts these times,
 * so that what is dear to draw can take turns.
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

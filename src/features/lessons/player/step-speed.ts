// The next run inherits the speed. One that a step has set must end with its lesson.
import { setSpeed } from '#src/bridge/commands.ts'
import { usePlayback } from '#src/state/time/playback.ts'
import type { Player } from './player-store.ts'
import { isLive, reportFailure } from './run-control.ts'

let isResetPending = false

/** Keeps a speed that the learner has chosen, except for a board's slow motion. */
export function endStepSpeed({ lesson, speed }: Player): void {
  const isBoard = lesson?.pages.some(({ moves }) => moves) === true
  isResetPending ||= speed !== undefined && (isBoard || speed === usePlayback.getState().speed)
  applySpeedReset()
}

/** Call when a cluster has connected, before a lesson sets its own speed. */
export function applySpeedReset(): void {
  if (!isResetPending || !isLive()) return
  isResetPending = false
  setSpeed('story').catch(reportFailure)
}

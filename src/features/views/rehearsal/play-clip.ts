// Plays part of a rehearsal at a fixed speed, because Auto speed would hold each step of a walkthrough.

import { pause, play, seek, setSpeed } from '#src/bridge/commands.ts'
import { onFrame } from '#src/state/cluster/cluster-store.ts'
import { useConnection } from '#src/state/cluster/connection.ts'
import { usePlayback } from '#src/state/time/playback.ts'
import { openView } from '#src/state/views/shown-view.ts'
import type { Speed } from '#workers/contract/playback.ts'
import type { RehearsalRun } from '#workers/contract/rehearsal.ts'

/** The user's own settings, while a rehearsal is watched. */
let own: { readonly speed: Speed; readonly playing: boolean } | undefined
let unsubscribe: (() => void) | undefined

/** Pauses at the end, so that the failures stay on the chart. The user's settings return once `isWatching` is false. */
export async function playClip(clip: RehearsalRun['clip'], isWatching: () => boolean): Promise<void> {
  unsubscribe?.()
  const { speed, playing } = usePlayback.getState()
  own ??= { speed, playing }
  await pause()
  await setSpeed(clip.speed)
  await seek(clip.fromMs)
  openView(clip.view)
  await play()
  let stage: 'seeking' | 'playing' | 'ended' = 'seeking'
  unsubscribe = onFrame(({ nowMs }) => {
    if (['starting', 'restarting'].includes(useConnection.getState().connection.phase)) return
    if (!isWatching()) return void restorePlayback().catch(() => undefined)
    // A frame from before the seek may still arrive.
    if (stage === 'seeking' && nowMs < clip.untilMs) stage = 'playing'
    if (stage !== 'playing' || nowMs < clip.untilMs) return
    stage = 'ended'
    pause().catch(() => undefined)
  })
}

export async function restorePlayback(): Promise<void> {
  unsubscribe?.()
  const settings = own
  own = undefined
  if (!settings) return
  await setSpeed(settings.speed)
  if (settings.playing) await play()
}

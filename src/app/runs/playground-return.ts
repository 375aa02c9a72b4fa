// Leaving a lesson returns to the run that this tab had open before, however many lessons lie between.
import { pause, play, setSpeed } from '../../bridge/commands.ts'
import { isLive } from '../../features/lessons/player/run-control.ts'
import { loadAttempt } from '../../features/lessons/player/stored-attempt.ts'
import { continueSession, openFresh, preserveOriginal } from '../../features/sessions/open-run.ts'
import { useSession } from '../../state/storage/session.ts'
import { readTabValue, writeTabValue } from '../../state/storage/tab-json.ts'
import { type Playback, usePlayback } from '../../state/time/playback.ts'
import { defaultRecording } from './default-recording.ts'

type Playground = Pick<Playback, 'speed' | 'playing'> & { readonly id: string }

const key = 'wheelhouse.playground'
const storedPlayground = (): Playground | undefined => readTabValue(key) as Playground | undefined

/** Call before a lesson's run replaces the current one. */
export function rememberPlayground(): void {
  const { id } = useSession.getState()
  const { speed, playing } = usePlayback.getState()
  // A run that is still being restored does not have its speed back yet.
  const isRestoring = !isLive() && storedPlayground()?.id === id
  if (!loadAttempt(id) && !isRestoring) writeTabValue(key, { id, speed, playing } satisfies Playground)
}

/** Opens a new cluster if there is no stored run to return to. */
export async function returnToPlayground(): Promise<void> {
  const playground = storedPlayground()
  const hasReturned = playground !== undefined && (await continueSession(playground.id, preserveOriginal))
  if (!hasReturned) await openFresh(defaultRecording(''))
  if (loadAttempt(useSession.getState().id) || !isLive()) return
  if (playground) await setSpeed(playground.speed)
  await (hasReturned && !playground.playing ? pause() : play())
}

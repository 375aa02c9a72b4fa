import { pause, play } from '../../bridge/commands.ts'
import { usePlayback } from '../../state/time/playback.ts'

/** Pauses a playing run for as long as its tab is hidden, or until the returned function is called. */
export function pauseWhileHidden(): () => void {
  let hasPaused = false
  const follow = (isHidden: boolean): void => {
    if (isHidden === hasPaused || (isHidden && !usePlayback.getState().playing)) return
    hasPaused = isHidden
    void (isHidden ? pause() : play())
  }
  const onChange = (): void => follow(document.hidden)
  onChange()
  document.addEventListener('visibilitychange', onChange)
  return () => {
    document.removeEventListener('visibilitychange', onChange)
    follow(false)
  }
}

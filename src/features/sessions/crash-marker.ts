// A run that exhausts memory takes the whole tab down, and would do so again after every reload. A marker is set while a
// run opens and removed on a normal exit: finding it means that the last attempt crashed the tab.
import { useConnection } from '../../state/cluster/connection.ts'

const key = 'wheelhouse.opening'
/** The stored run ends up to one autosave before the crash, so it has to play for a while to count as safe. */
const safeAfterMs = 15_000

export function didCrashWhileOpening(): boolean {
  try {
    return sessionStorage.getItem(key) !== null
  } catch {
    return false
  }
}

export function markWhileOpening(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  useConnection.subscribe(({ connection, progress }) => {
    clearTimeout(timer)
    if (connection.phase === 'live' || connection.phase === 'restored')
      timer = setTimeout(() => setMarker(false), safeAfterMs)
    else setMarker(progress !== undefined)
  })
  addEventListener('pagehide', () => setMarker(false))
}

function setMarker(isSet: boolean): void {
  try {
    if (isSet) sessionStorage.setItem(key, '')
    else sessionStorage.removeItem(key)
  } catch {
    // Without sessionStorage a reload does not reopen the run either.
  }
}

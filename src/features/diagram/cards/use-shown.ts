import { useEffect, useRef, useState } from 'react'
import { shownMs } from '#src/state/time/playback.ts'
import { onShownTime } from '#src/state/time/shown-time.ts'

/**
 * What `read` makes of the virtual time that is shown: for what counts down or fills up. Drawn again only when that is
 * another number; `read` is left alone while nothing moves.
 */
export function useShown(isMoving: boolean, read: (nowMs: number) => number): number {
  const latest = useRef(read)
  useEffect(() => {
    latest.current = read
  })
  const [, setShown] = useState(() => (isMoving ? read(shownMs()) : 0))
  useEffect(() => (isMoving ? onShownTime((nowMs) => setShown(latest.current(nowMs))) : undefined), [isMoving])
  return isMoving ? read(shownMs()) : 0
}

import { useEffect, useState } from 'react'
import { onFrame, type onRefresh } from '../state/cluster/cluster-store.ts'
import { useConnection } from '../state/cluster/connection.ts'
import { delayPicture, usePictureMode } from '../state/views/picture-mode.ts'
import { WorkerStoppedError } from './guarded-link.ts'

/** The latest result of a query about the time shown. It is asked again after frames, with at least `minGapMs` in between. */
export function useFrameQuery<T>(
  query: () => Promise<T>,
  minGapMs: number,
  subscribe: typeof onRefresh = onFrame,
): T | undefined {
  const [result, setResult] = useState<T>()
  useEffect(() => {
    let isMounted = true
    let isBusy = false
    let isStale = false
    const ask = (): void => {
      isStale = isBusy
      if (isBusy || !isMounted) return
      isBusy = true
      const round = query()
        .then((next) => isMounted && setResult(next), ignoreStoppedWorker)
        .then(() => usePictureMode.getState().isOn || new Promise((resolve) => setTimeout(resolve, minGapMs)))
      void delayPicture(round).finally(() => {
        isBusy = false
        if (isStale) ask()
      })
    }
    ask()
    const unsubscribe = subscribe(ask)
    return () => {
      isMounted = false
      unsubscribe()
    }
  }, [query, minGapMs, subscribe])
  return result
}

/** While a run opens, the last result stays, and the new worker's first frame asks again. */
function ignoreStoppedWorker(error: unknown): void {
  if (useConnection.getState().connection.phase === 'live' && !(error instanceof WorkerStoppedError)) reportError(error)
}

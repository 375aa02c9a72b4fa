import { useEffect, useState } from 'react'
import { onFrame, type onRefresh } from '../state/cluster/cluster-store.ts'
import { useConnection } from '../state/cluster/connection.ts'
import { delayPicture, usePictureMode } from '../state/views/picture-mode.ts'
import { WorkerStoppedError } from './guarded-link.ts'

/** After a slow query, the worker gets twice its time for the simulation, up to this much. */
const maxRestMs = 1000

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
    let lastCostMs = 0
    const rest = (costMs: number): Promise<void> => {
      // A single slow answer may only have waited for its code, or for a seek.
      const restMs = Math.min(2 * costMs, 2 * lastCostMs, maxRestMs)
      lastCostMs = costMs
      return new Promise((resolve) => setTimeout(resolve, Math.max(minGapMs, restMs)))
    }
    const ask = (): void => {
      isStale = isBusy
      if (isBusy || !isMounted) return
      isBusy = true
      const startMs = performance.now()
      const round = query()
        .then((next) => isMounted && setResult(next), ignoreStoppedWorker)
        .then(() => (usePictureMode.getState().isOn ? undefined : rest(performance.now() - startMs)))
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

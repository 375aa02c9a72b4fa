import { useEffect, useState } from 'react'
import type { ViewName, ViewResult } from '../../../workers/contract/view-models/view-result.ts'
import { queryView } from '../../bridge/commands.ts'
import { WorkerStoppedError } from '../../bridge/guarded-link.ts'
import { onFrame } from '../../state/cluster-store.ts'
import { useConnection } from '../../state/connection.ts'

const minGapMs = 100

/** A view's model at the time shown, asked for again after frames, at most ten times a second. */
export function useViewResult({ type, subject }: ViewName, totalsSinceMs?: number): ViewResult | undefined {
  const [result, setResult] = useState<ViewResult>()
  useEffect(() => {
    let isMounted = true
    let isBusy = false
    let isStale = false
    const ask = (): void => {
      isStale = isBusy
      if (isBusy || !isMounted) return
      isBusy = true
      void queryView({ type, subject }, totalsSinceMs)
        .then((next) => isMounted && setResult(next), ignoreStoppedWorker)
        .finally(() =>
          setTimeout(() => {
            isBusy = false
            if (isStale) ask()
          }, minGapMs),
        )
    }
    ask()
    const unsubscribe = onFrame(ask)
    return () => {
      isMounted = false
      unsubscribe()
    }
  }, [type, subject, totalsSinceMs])
  return result
}

/** While a run opens, the last picture stays, and the new worker's first frame asks again. */
function ignoreStoppedWorker(error: unknown): void {
  if (useConnection.getState().connection.phase === 'live' && !(error instanceof WorkerStoppedError)) reportError(error)
}

import { useEffect, useRef, useState } from 'react'
import type { ClusterApi } from '../../../../workers/contract/cluster-api.ts'
import type { ViewName, ViewResult } from '../../../../workers/contract/view-models/view-result.ts'
import { openWorker } from '../../../bridge/connect.ts'
import type { Future } from '../../../state/futures.ts'

type BranchResult = {
  readonly result: ViewResult | undefined
  /** Of the replay, from 0 to 1. */
  readonly progress: number
  readonly error: string | undefined
}

/** Replays another branch in a worker of its own, and keeps it at `atMs`: in its history, or running on past its end. */
export function useBranchResult(
  { recording, partedAtMs }: Future,
  { type, subject }: ViewName,
  atMs: number,
): BranchResult {
  const [api, setApi] = useState<{ readonly cluster: ClusterApi }>()
  const [result, setResult] = useState<ViewResult>()
  const [progress, setProgress] = useState(0)
  const [error, setError] = useState<string>()
  const wanted = useRef({ atMs, isBusy: false })
  useEffect(() => {
    const link = openWorker()
    link.onCrash((message) => setError(message ?? ''))
    // From its checkpoint, a branch would have no history before its end.
    const { checkpoint: _, ...replayed } = recording
    link.api
      .start(replayed, ({ headMs }) => setProgress(Math.min(1, headMs / recording.untilMs)))
      .then(
        () => setApi({ cluster: link.api }),
        (failure: unknown) => setError(String(failure)),
      )
    return () => link.terminate()
  }, [recording])
  useEffect(() => {
    const state = wanted.current
    state.atMs = atMs
    if (!api || state.isBusy) return
    const catchUp = async (): Promise<void> => {
      state.isBusy = true
      for (let shownMs = Number.NaN; shownMs !== state.atMs; ) {
        shownMs = state.atMs
        await api.cluster.seek(shownMs)
        setResult(await api.cluster.view({ type, subject }, partedAtMs))
      }
      state.isBusy = false
    }
    catchUp().catch((failure: unknown) => setError(String(failure)))
  }, [api, type, subject, atMs, partedAtMs])
  return { result, progress, error }
}

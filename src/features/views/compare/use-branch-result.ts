import { useEffect, useRef, useState } from 'react'
import type { Branch } from '#src/state/time/branches.ts'
import { delayPicture } from '#src/state/views/picture-mode.ts'
import type { ViewName, ViewResult } from '#workers/contract/view-models/view-result.ts'
import { failBranch, openBranch, useBranchWorker } from './branch-worker.ts'

/** A view of another branch at `atMs`: in its history, or running on past its end. Undefined while it is replayed. */
export function useBranchResult(
  { recording, partedAtMs }: Branch,
  { type, subject }: ViewName,
  atMs: number,
): ViewResult | undefined {
  const { api } = useBranchWorker()
  const [result, setResult] = useState<ViewResult>()
  const wanted = useRef({ atMs, isBusy: false })
  useEffect(() => openBranch(recording), [recording])
  useEffect(() => {
    const state = wanted.current
    state.atMs = atMs
    if (!api || state.isBusy) return
    const catchUp = async (): Promise<void> => {
      state.isBusy = true
      for (let shownMs = Number.NaN; shownMs !== state.atMs; ) {
        shownMs = state.atMs
        await api.seek(shownMs)
        setResult(await api.view({ type, subject }, partedAtMs))
      }
      state.isBusy = false
    }
    delayPicture(catchUp()).catch(failBranch)
  }, [api, type, subject, atMs, partedAtMs])
  return result
}

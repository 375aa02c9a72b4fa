import { useEffect, useMemo, useState } from 'react'
import type { SharedValues } from '#workers/contract/sharing.ts'
import { type PreparedPresent, type PresentChoices, preparePresent, shareableFiles } from './share-present.ts'

type Progress =
  | { readonly type: 'working'; readonly fraction: number }
  | { readonly type: 'ready'; readonly prepared: PreparedPresent; readonly choices: PresentChoices }
  | { readonly type: 'canceled' }
  | { readonly type: 'failed'; readonly reason: string }

export type PresentState = {
  readonly progress: Progress
  /** The laptop's files that can be ticked. Undefined until they are listed. */
  readonly files: readonly string[] | undefined
  /** Those of the latest result, so that their list stays while a change is tried. */
  readonly values: SharedValues
  readonly choices: PresentChoices
  /** Prepares it again, also after a cancel. */
  readonly choose: (change: Partial<PresentChoices>) => void
  readonly cancel: () => void
}

const starting: Progress = { type: 'working', fraction: 0 }
const none: readonly string[] = []

/**
 * Prepares the present while `isWanted`, and again after each change of what it holds. An exercise has only the files that the
 * sender ticks for it, because a manifest that is open is mostly its answer.
 */
export function usePresent(isWanted: boolean, isExercise: boolean): PresentState {
  const [listed, setListed] = useState<Awaited<ReturnType<typeof shareableFiles>>>()
  const [chosen, setChosen] = useState<Partial<PresentChoices> & { readonly exerciseFiles?: readonly string[] }>({})
  const [values, setValues] = useState<SharedValues>({ replaced: [], programs: [] })
  const files = (isExercise ? chosen.exerciseFiles : (chosen.files ?? listed?.examples)) ?? none
  // A list that stays empty is no change.
  const ticked = files.length > 0 ? files : none
  const choices = useMemo(() => ({ files: ticked, released: chosen.released ?? none }), [ticked, chosen])
  const [progress, setProgress] = useState<Progress>(starting)
  const isStopped = progress.type === 'canceled'
  useEffect(() => {
    if (!isWanted || isStopped) return
    const controller = new AbortController()
    const { signal } = controller
    const report = (next: Progress): void => void (signal.aborted || setProgress(next))
    const prepare = async (): Promise<void> => {
      if (!listed) {
        const found = await shareableFiles()
        return signal.aborted ? undefined : setListed(found)
      }
      // Progress comes through another channel than the result, and can arrive after it.
      const onProgress = (fraction: number): void =>
        setProgress((last) => (last.type === 'working' && !signal.aborted ? { type: 'working', fraction } : last))
      const prepared = await preparePresent(choices, signal, onProgress)
      setValues(prepared.values)
      report({ type: 'ready', prepared, choices })
    }
    report(starting)
    prepare().catch((error: Error) => report({ type: 'failed', reason: error.message }))
    return () => controller.abort()
  }, [isWanted, isStopped, listed, choices])
  return {
    // The result for other choices must not be offered, not even for one frame.
    progress: progress.type === 'ready' && progress.choices !== choices ? starting : progress,
    files: listed?.all,
    values,
    choices,
    choose: ({ files: own, ...change }) => {
      setProgress(starting)
      setChosen({ ...chosen, ...change, ...(own && (isExercise ? { exerciseFiles: own } : { files: own })) })
    },
    cancel: () => setProgress({ type: 'canceled' }),
  }
}

import { useCallback, useMemo } from 'react'
import type { ViewName, ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'
import { isOpening, queryView } from '../../bridge/commands.ts'
import { useFrameQuery } from '../../bridge/use-frame-query.ts'
import { currentCluster, onFrame, onRefresh } from '../../state/cluster/cluster-store.ts'
import { useConnection } from '../../state/cluster/connection.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { useSpotlight } from '../../state/narration/spotlight.ts'
import { chartSpansMs, useChartChoices } from '../../state/views/chart-choices.ts'
import { playedFromMs } from '../../state/views/played-from.ts'
import { useShownView } from '../../state/views/shown-view.ts'
import { whenState } from '../../state/when-state.ts'
import { isBlank } from './is-blank.ts'
import { withoutClues } from './without-clues.ts'

const minGapMs = 100
const replayLagMs = 1000

/** A view's model at the time shown, asked for again after frames, at most ten times a second. */
export function useViewResult({ type, subject }: ViewName, totalsSinceMs?: number): ViewResult | undefined {
  const { sinceMs, untilMs, isOfStep } = useLessonSpan(type)
  const spanMs = useChartChoices(({ span }) => chartSpansMs[type === 'diagram' ? 'recent' : span])
  // A talk or a figure has played further than its audience has seen.
  const showsFuture = useCan('undo')
  const query = useCallback(async () => {
    const named = useSpotlight.getState().authored.flatMap((key) => /^object:(.*)/.exec(key)?.[1] ?? [])
    const ask = (): Promise<ViewResult> =>
      queryView(
        { type, subject, named, sinceMs: playedFromMs() ?? sinceMs, untilMs, chart: { spanMs, showsFuture } },
        totalsSinceMs,
      )
    const answer = await ask()
    // A worker that replays behind the picture answers for an earlier time, when the subject may not have existed.
    if (!isOpening() || answer.atMs >= currentCluster().nowMs - replayLagMs) return answer
    await whenState(useConnection, () => !isOpening(), new AbortController().signal)
    return ask()
  }, [type, subject, sinceMs, untilMs, totalsSinceMs, spanMs, showsFuture])
  // The diagram's model has only the traffic's counts. The other views move their requests from theirs.
  const result = useFrameQuery(query, minGapMs, type === 'diagram' ? onRefresh : onFrame)
  const seesClues = useCan('seeClues')
  return useMemo(() => {
    if (!result) return undefined
    // Like any view of a step, a drawing waits for its subject.
    if (isOfStep && isBlank(type, result)) return { atMs: result.atMs }
    return seesClues ? result : withoutClues(type, result)
  }, [seesClues, isOfStep, result, type])
}

/** In a lesson or a talk, a drawing is of the step. A sequence that the learner opens beside a result is of that story. */
function useLessonSpan(type: ViewType): Pick<ViewName, 'sinceMs' | 'untilMs'> & { readonly isOfStep: boolean } {
  const isDrawing = type === 'path' || type === 'sequence' || type === 'ships'
  const isOfStep = useShownView(({ stepView }) => isDrawing && stepView === type)
  const slideSpan = useLesson((lesson) => (isDrawing ? lesson.slideSpan : undefined))
  const sinceMs = useLesson(({ hasCheck, stepStartMs }) =>
    hasCheck && (isOfStep || type === 'path') ? stepStartMs : undefined,
  )
  return slideSpan ? { ...slideSpan, isOfStep: true } : { sinceMs, isOfStep }
}

import { useCallback } from 'react'
import type { ViewName, ViewResult } from '../../../workers/contract/view-models/view-result.ts'
import { queryView } from '../../bridge/commands.ts'
import { useFrameQuery } from '../../bridge/use-frame-query.ts'

const minGapMs = 100

/** A view's model at the time shown, asked for again after frames, at most ten times a second. */
export function useViewResult({ type, subject }: ViewName, totalsSinceMs?: number): ViewResult | undefined {
  const query = useCallback(() => queryView({ type, subject }, totalsSinceMs), [type, subject, totalsSinceMs])
  return useFrameQuery(query, minGapMs)
}

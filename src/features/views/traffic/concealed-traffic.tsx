import type { ReactNode } from 'react'
import { ChartPanel } from '../chart/chart-panel.tsx'
import { useViewResult } from '../use-view-result.ts'
import '../kit/kit.css'

/** The requests of a lesson whose diagram is hidden. It shows that they fail, but not why. */
export function ConcealedTraffic({ isSlim }: { readonly isSlim: boolean }): ReactNode {
  const result = useViewResult({ type: 'diagram', subject: '' })
  return result && <ChartPanel result={result} size={isSlim ? 'slim' : 'usual'} />
}

import type { ReactNode } from 'react'
import { ChartPanel } from '../chart/chart-panel.tsx'
import { CommandContext, runViewCommand } from '../kit/command.tsx'
import { useViewResult } from '../use-view-result.ts'
import '../kit/kit.css'

type Props = { readonly hasActions?: boolean | undefined; readonly onClose?: (() => void) | undefined }

/** The load and its requests under the ships, in one line. */
export function DiagramTraffic({ hasActions = true, onClose }: Props): ReactNode {
  const result = useViewResult({ type: 'diagram', subject: '' })
  return (
    <CommandContext value={hasActions ? runViewCommand : undefined}>
      {result && <ChartPanel result={result} size="slim" onClose={onClose} />}
    </CommandContext>
  )
}

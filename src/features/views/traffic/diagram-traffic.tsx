import type { ReactNode } from 'react'
import { CommandContext } from '../kit/command.tsx'
import { useDirectAction } from '../use-direct-action.ts'
import { useViewResult } from '../use-view-result.ts'
import { TrafficStrip } from './traffic-strip.tsx'
import '../kit/kit.css'

/** The traffic strip under the ships, in one line. */
export function DiagramTraffic(): ReactNode {
  const { traffic, atMs = 0 } = useViewResult({ type: 'diagram', subject: '' }) ?? {}
  const [run] = useDirectAction()
  return <CommandContext value={run}>{traffic && <TrafficStrip traffic={traffic} atMs={atMs} isSlim />}</CommandContext>
}

import { type ReactNode, useEffect, useRef } from 'react'
import { ProblemList } from '../../../explain/problems/problem-list.tsx'
import { useProblemColumn } from '../../../state/problem-column.ts'
import { useRunCommand } from '../kit/command.tsx'
import type { ViewProps } from '../kit/view-definition.ts'
import { useMapState } from './map-store.ts'

/** Beside the map, or below it in a narrow pane. It stays mounted while it is collapsed. */
export function SideColumn({ problems }: ViewProps<'app'>): ReactNode {
  const canAct = useRunCommand() !== undefined
  const column = useRef<HTMLDivElement>(null)
  const requests = useProblemColumn((state) => state.requests)
  useEffect(() => {
    if (requests === 0) return
    useProblemColumn.setState({ requests: 0 })
    useMapState.setState({ isSideChosen: true })
    requestAnimationFrame(() => column.current?.querySelector<HTMLElement>('.problem-title')?.focus())
  }, [requests])
  return <div ref={column}>{problems && <ProblemList problems={problems} canAct={canAct} />}</div>
}

import { lazy, type ReactNode, use, useRef } from 'react'
import { ProblemList } from '#src/explain/problems/problem-list.tsx'
import { ReportDetails } from '#src/explain/problems/report-details.tsx'
import { useRequestHandler } from '#src/state/requests.ts'
import { LazyBoundary } from '#src/ui/lazy-boundary.tsx'
import { useRunCommand } from '../kit/command.tsx'
import { NavigationContext } from '../kit/navigation.ts'
import type { ViewProps } from '../kit/view-definition.ts'
import { chooseSideColumn } from './map-store.ts'

const RehearsalPanel = lazy(async () => ({
  default: (await import('../rehearsal/rehearsal-panel.tsx')).RehearsalPanel,
}))

/** Beside the map, or below it in a narrow pane. It stays mounted while it is collapsed. */
export function SideColumn({ model, problems, report }: ViewProps<'app'>): ReactNode {
  const canAct = useRunCommand() !== undefined
  const canRehearse = use(NavigationContext) && canAct
  const column = useRef<HTMLDivElement>(null)
  useRequestHandler('problemList', () => {
    chooseSideColumn(true)
    requestAnimationFrame(() => column.current?.querySelector<HTMLElement>('.problem-title, summary')?.focus())
  })
  // Where problems are hidden, as in an exam, a rehearsal would give them away.
  if (!problems) return null
  const namespace = model.namespaces.length === 1 ? model.namespaces[0] : undefined
  const hasUnready = model.cards.some(({ replicas }) => replicas && replicas.ready < replicas.desired)
  return (
    <div ref={column}>
      <ProblemList problems={problems} canAct={canAct} report={report} />
      {report && <ReportDetails report={report} canAct={canAct} />}
      {canRehearse && model.cards.some(({ type }) => type === 'workload') && (
        <LazyBoundary>
          <RehearsalPanel namespace={namespace} hasProblems={problems.length > 0 && hasUnready} />
        </LazyBoundary>
      )}
    </div>
  )
}

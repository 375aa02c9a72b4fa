import { Maximize2, SlidersHorizontal, X } from 'lucide-react'
import { type ReactNode, use, useState } from 'react'
import { chartCsv } from '#common/states/chart-columns.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { useText } from '#src/i18n/text.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import {
  type ChartSpan,
  chartSpansMs,
  chartsViewOf,
  chooseLane,
  chooseSpan,
  useChartChoices,
} from '#src/state/views/chart-choices.ts'
import { openExperiment } from '#src/state/views/experiment-query.ts'
import { openView } from '#src/state/views/shown-view.ts'
import { Button } from '#src/ui/button.tsx'
import { IconButton } from '#src/ui/icon-button.tsx'
import { Menu } from '#src/ui/menu.tsx'
import { saveText } from '#src/ui/save-file.ts'
import type { ChartModel } from '#workers/contract/chart.ts'
import { NavigationContext } from '../kit/navigation.ts'
import { hasLane, type LaneName, laneNames } from './chart-lanes.ts'
import { ResultsDialog } from './results-dialog.tsx'

export type ChartSize = 'slim' | 'usual' | 'whole'

type Props = {
  readonly chart: ChartModel
  readonly lanes: readonly LaneName[]
  readonly size: ChartSize
  readonly onClose: (() => void) | undefined
}

export function ChartTools({ chart, lanes, size, onClose }: Props): ReactNode {
  const text = useText(chartText)
  const span = useChartChoices((choices) => choices.span)
  const [showsResults, setShowsResults] = useState(false)
  const hasNavigation = use(NavigationContext)
  const view = chartsViewOf(chart)
  const hasResults = chart.results.length > 0
  const workload = useCan('experiment') && chart.subject?.type === 'workload' && chart.subject.name
  const hasNoticedResult = chart.results.some(({ requests }) => requests > 0)
  const laneItems = laneNames
    .filter((name) => hasLane(chart, name))
    .map((name) => ({
      name,
      label: text.lanes[name],
      isToggle: true,
      checked: lanes.includes(name),
      onSelect: () => chooseLane(name, !lanes.includes(name)),
    }))
  const spanItems = (Object.keys(chartSpansMs) as ChartSpan[]).map((name) => ({
    name,
    label: text.spans[name],
    checked: name === span,
    onSelect: () => chooseSpan(name),
  }))
  const items = [
    { name: 'lanes', items: laneItems },
    { name: 'spans', items: spanItems },
    { name: 'results', label: text.results, disabled: !hasResults, onSelect: () => setShowsResults(true) },
    // A figure's sandbox allows no download.
    ...(hasNavigation
      ? [{ name: 'csv', label: text.csv, onSelect: () => saveText('chart.csv', chartCsv(chart), 'text/csv') }]
      : []),
  ]
  return (
    <div className="traffic-tools">
      {workload && (size === 'whole' ? hasResults : hasNoticedResult) && (
        <Button size="small" variant="quiet" onClick={() => openExperiment({ workload })}>
          {text.whatIf}
        </Button>
      )}
      {size === 'whole' && hasResults && (
        <Button size="small" variant="quiet" onClick={() => setShowsResults(true)}>
          {text.results}
        </Button>
      )}
      {size !== 'slim' && (
        <Menu
          label={text.options}
          icon={<SlidersHorizontal />}
          className="ui-icon-button is-quiet is-small"
          align="end"
          items={items}
        />
      )}
      {hasNavigation && size !== 'whole' && view && (
        <IconButton size="small" label={text.open} icon={<Maximize2 />} onClick={() => openView(view)} />
      )}
      {onClose && <IconButton size="small" label={text.close} icon={<X />} onClick={onClose} />}
      {showsResults && <ResultsDialog results={chart.results} onClose={() => setShowsResults(false)} />}
    </div>
  )
}

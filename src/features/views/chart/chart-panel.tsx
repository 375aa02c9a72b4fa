import type { CSSProperties, ReactNode } from 'react'
import { useCan } from '#src/state/mode/use-can.ts'
import { useChartChoices } from '#src/state/views/chart-choices.ts'
import { classNames } from '#src/ui/class-names.ts'
import type { ChartModel } from '#workers/contract/chart.ts'
import type { ViewResult } from '#workers/contract/view-models/view-result.ts'
import { useSceneContext } from '../kit/use-scene-context.ts'
import { TrafficBar } from '../traffic/traffic-bar.tsx'
import { ChartCanvas } from './chart-canvas.tsx'
import { wantedLanes } from './chart-picture.ts'
import { type ChartSize, ChartTools } from './chart-tools.tsx'
import '../traffic/traffic.css'

type Props = {
  readonly result: ViewResult
  /** One line with only the requests, some lanes below a picture, or the whole pane. */
  readonly size: ChartSize
  readonly onClose?: (() => void) | undefined
}

/** What the users of an application see, and what its pods do, over time. It appears when there is traffic or a lane has something to say. */
export function ChartPanel({ result, size, onClose }: Props): ReactNode {
  const { traffic, atMs, content } = result
  const marked = useCan('seeClues') ? result.chart : result.chart && { ...result.chart, events: [], results: [] }
  const chart = useCan('seeCauses') ? marked : withoutCauses(marked)
  const hue = useSceneContext().hueOf(content?.subject)
  const choices = useChartChoices(({ lanes }) => lanes)
  const isAboveTerminal = !useCan('seeCluster')
  const isSlim = size === 'slim'
  const lanes = !chart ? [] : isSlim ? (['requests'] as const) : wantedLanes(chart, size === 'whole', choices)
  // Hiding the last lane must not take away the menu that brings it back.
  if (!traffic && size !== 'whole' && !(chart && wantedLanes(chart, false).length > 0)) return null
  return (
    <div
      className={classNames('traffic', `is-${size}`, isAboveTerminal && 'is-concealed')}
      style={{ '--lanes': lanes.length } as CSSProperties}
    >
      {traffic && <TrafficBar traffic={traffic} />}
      {chart && !isAboveTerminal && <ChartTools chart={chart} lanes={lanes} size={size} onClose={onClose} />}
      {chart && lanes.length > 0 && <ChartCanvas chart={chart} lanes={lanes} atMs={atMs} hue={hue} />}
    </div>
  )
}

function withoutCauses(chart: ChartModel | undefined): ChartModel | undefined {
  if (!chart?.requests) return chart
  const failures = chart.requests.failures.map((period) => ({ ...period, causes: [] }))
  return {
    ...chart,
    requests: { ...chart.requests, failures },
    results: chart.results.map((one) => ({ ...one, losses: [] })),
  }
}

// A chart in the page. Its cursor is the timeline: dragging it shows that moment everywhere.
import { type KeyboardEvent, type PointerEvent, type ReactNode, useMemo, useRef } from 'react'
import { ChartShape } from '#common/drawing/kit/chart-shape.tsx'
import type { Placed } from '#common/drawing/scene/layout.ts'
import type { Chart } from '#common/drawing/scene/scene.ts'
import { wordFonts } from '#common/drawing/text-width.ts'
import { positionMs, seekTo } from '#src/bridge/seeker.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import { textOf, useLanguage, useText } from '#src/i18n/text.ts'
import { currentCluster } from '#src/state/cluster/cluster-store.ts'
import { useCan } from '#src/state/mode/use-can.ts'
import { timeText } from '#src/state/time/time-text.ts'
import type { ChartModel } from '#workers/contract/chart.ts'
import { useSize } from '../kit/use-size.ts'
import type { LaneName } from './chart-lanes.ts'
import { chartLayout } from './chart-picture.ts'
import type { OtherRun } from './compared-lanes.ts'
import './chart.css'

type Props = {
  readonly chart: ChartModel
  readonly lanes: readonly LaneName[]
  readonly atMs: number
  readonly hue?: number | undefined
  /** With these, the chart is of copies of the run, and has no cursor. */
  readonly others?: readonly OtherRun[]
}

export function ChartCanvas({ chart, lanes, atMs, hue, others }: Props): ReactNode {
  const text = useText(chartText)
  const language = useLanguage()
  const frame = useRef<HTMLDivElement>(null)
  const size = useSize(frame)
  const canSeek = useCan('seeAdvancedControls') && !others
  const { fromMs, untilMs, toMs, stepMs, events } = chart
  const cursorMs = Math.min(atMs, toMs)
  // A model arrives ten times a second, and differs once a second.
  const content = [
    language,
    hue,
    lanes,
    fromMs,
    untilMs,
    toMs,
    events.length,
    chart.subject?.name,
    chart.requests?.target,
    chart.requests?.totals.succeeded,
    Math.floor(cursorMs / stepMs),
    others?.map(({ label }) => label),
  ].join()
  // biome-ignore lint/correctness/useExhaustiveDependencies: `content` stands for the others.
  const drawn = useMemo(() => {
    if (!size || size.width === 0) return undefined
    const layout = chartLayout(chart, { text: textOf, language, hue, atMs, lanes, others }, size)
    const placed = layout.elements[0] as Placed<Chart>
    const picture = (
      <svg
        width={layout.width}
        height={layout.height}
        fontFamily={wordFonts}
        role="img"
        aria-label={[placed.element.name, ...(placed.element.facts ?? [])].join(' · ')}
      >
        <ChartShape {...placed} />
      </svg>
    )
    return { ...layout, picture }
  }, [content, size]) // oxlint-disable-line react/exhaustive-deps
  const { left = 0, right = 0 } = drawn?.plot ?? {}
  const go = (toAtMs: number): void => seekTo(Math.max(fromMs, Math.min(currentCluster().headMs, toAtMs)))
  const drag = ({ buttons, clientX, currentTarget, pointerId }: PointerEvent<HTMLElement>): void => {
    if (!currentTarget.hasPointerCapture(pointerId) || (buttons & 1) === 0) return
    const box = currentTarget.getBoundingClientRect()
    go(fromMs + ((clientX - box.left) / box.width) * (toMs - fromMs))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const nowMs = positionMs()
    const times = [...events.map((one) => one.atMs), ...(chart.requests?.failures ?? []).map((one) => one.fromMs)].sort(
      (a, b) => a - b,
    )
    const next = {
      ArrowLeft: nowMs - stepMs,
      ArrowRight: nowMs + stepMs,
      PageDown: times.findLast((ms) => ms < nowMs - 1) ?? fromMs,
      PageUp: times.find((ms) => ms > nowMs + 1) ?? Number.POSITIVE_INFINITY,
      Home: fromMs,
      End: Number.POSITIVE_INFINITY,
    }[event.key]
    if (next === undefined) return
    event.preventDefault()
    go(next)
  }
  const style = { left, width: right - left, height: drawn?.height }
  const isPast = cursorMs < untilMs - stepMs
  return (
    <div ref={frame} className="chart">
      {drawn?.picture}
      {drawn && isPast && (
        <div className="chart-future" style={style}>
          <span style={{ left: `${(100 * Math.max(0, cursorMs - fromMs)) / (toMs - fromMs)}%` }}>
            <b>{timeText(cursorMs, 0)}</b>
          </span>
        </div>
      )}
      {drawn && canSeek && (
        <div
          className="chart-cursor"
          style={style}
          role="slider"
          tabIndex={0}
          aria-label={text.cursor}
          aria-valuemin={Math.floor(fromMs / 1000)}
          aria-valuemax={Math.floor(Math.max(untilMs, cursorMs) / 1000)}
          aria-valuenow={Math.floor(cursorMs / 1000)}
          aria-valuetext={`${timeText(cursorMs, 0)}, ${drawn.reading}`}
          onKeyDown={onKeyDown}
          onPointerDown={(event) => {
            event.currentTarget.setPointerCapture(event.pointerId)
            drag(event)
          }}
          onPointerMove={drag}
        />
      )}
    </div>
  )
}

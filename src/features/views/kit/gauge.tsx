import type { ReactNode } from 'react'
import type { Tone } from './status.tsx'

type GaugeProps = {
  /** The whole bar in words. */
  readonly label: string
  readonly max: number
  /** Stacked from the left. */
  readonly segments: readonly { readonly value: number; readonly tone: Tone }[]
  /** Limits and targets, drawn as ticks. Name them in text beside the gauge. */
  readonly marks?: readonly number[]
  /** Divides the bar into one cell for each unit, if there are few. */
  readonly isCounted?: boolean
}

const maxCells = 24

export function Gauge({ label, max, segments, marks = [], isCounted = false }: GaugeProps): ReactNode {
  const percent = (value: number): string => `${Math.min(100, (100 * value) / (max || 1))}%`
  const cells =
    isCounted && max <= maxCells ? Array.from({ length: Math.max(0, max - 1) }, (_, index) => index + 1) : []
  return (
    <div className="view-gauge" role="img" aria-label={label}>
      <div className="view-gauge-bar">
        {segments.map(({ value, tone }) => (
          <span key={tone} className={`is-${tone}`} style={{ width: percent(value) }} />
        ))}
      </div>
      {cells.map((cell) => (
        <i key={cell} className="view-gauge-gap" style={{ left: percent(cell) }} />
      ))}
      {[...new Set(marks)].map((mark) => (
        <i key={mark} className="view-gauge-mark" style={{ left: percent(mark) }} />
      ))}
    </div>
  )
}

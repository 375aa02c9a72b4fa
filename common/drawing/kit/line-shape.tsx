/** @jsxRuntime automatic */
import type { ReactNode } from 'react'
import type { Color } from '../colors.ts'
import type { Point } from '../drawing.ts'
import type { PlacedLine } from '../scene/layout.ts'
import { wrap } from '../text-width.ts'
import { toneIcons } from './icons.ts'
import { color, dotted, solid, toneColors } from './paints.ts'
import { fonts, Icon, noteHeight, Text } from './text.tsx'

const cornerRadius = 9

/** A call is thin, traffic is thick, and a reference is dotted. Each shows its direction. */
export function LineShape({ line, points, label }: PlacedLine): ReactNode {
  const [before, end] = points.slice(-2)
  if (!before || !end) return null
  const pathUntil = (gap: number): string => roundedPath([...points.slice(0, -1), toward(end, before, gap)])
  const turned = `translate(${end.x} ${end.y}) rotate(${(Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI})`
  if (line.type === 'reference')
    return (
      <>
        <path d={pathUntil(5)} {...dotted} />
        <path d="M-7 -4L-2 0L-7 4" transform={turned} {...solid(undefined, 'reference')} strokeLinecap="round" />
        <Label place={label} text={line.label} detail={line.detail} ink="ink-2" />
      </>
    )
  if (line.type === 'call') {
    const ink = line.isActive ? 'highlight' : 'ink-3'
    return (
      <>
        <path d={pathUntil(6)} {...solid(undefined, ink, line.isActive ? 2 : 1.2)} />
        <path d="M-8 -4L0 0L-8 4Z" transform={turned} fill={color(ink)} />
        <Label place={label} text={line.label} ink={ink} />
      </>
    )
  }
  const { outcome } = line
  const ink = toneColors[outcome === 'not-taken' ? 'ended' : outcome]
  const stroke = outcome === 'works' ? 'traffic' : ink
  const stop = toward(end, before, 10)
  return (
    <>
      <g opacity={outcome === 'not-taken' ? 0.35 : 1}>
        <path d={pathUntil(11)} {...solid(undefined, stroke, 4)} strokeLinecap="round" />
        {outcome === 'fails' || outcome === 'waits' ? (
          <>
            <circle cx={stop.x} cy={stop.y} r={10} fill={color(stroke)} />
            <Icon {...stop} path={toneIcons[outcome]} size={12} ink="card" />
          </>
        ) : (
          <path d="M-14 -7L0 0L-14 7Z" transform={turned} fill={color(stroke)} />
        )}
      </g>
      <Label place={label} text={line.label} ink={ink} />
    </>
  )
}

type LabelProps = {
  readonly place: PlacedLine['label']
  readonly text: string
  readonly detail?: string | undefined
  readonly ink: Color
}

function Label({ place, text, detail = '', ink }: LabelProps): ReactNode {
  if (!place) return null
  const { x, y, side, width } = place
  if (side === 'right')
    return (
      <Text x={x + 8} y={y} room={width} ink={ink}>
        {detail ? `${text} · ${detail}` : text}
      </Text>
    )
  const lines = wrap(text, width, fonts.note, 2)
  return (
    <>
      {lines.map((one, at) => (
        <Text key={one} x={x} y={y + 5 - (lines.length - at) * noteHeight} room={width} anchor="middle" ink={ink}>
          {one}
        </Text>
      ))}
      <Text x={x} y={y + 12} room={width} font={fonts.word} anchor="middle" ink="ink" isName>
        {detail}
      </Text>
    </>
  )
}

/** At most halfway. */
function toward(from: Point, to: Point, distance: number): Point {
  const share = Math.min(0.5, distance / Math.hypot(to.x - from.x, to.y - from.y))
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

function roundedPath(points: readonly Point[]): string {
  const text = ({ x, y }: Point): string => `${x} ${y}`
  const parts = points.map((point, at) => {
    const [before, after] = [points[at - 1], points[at + 1]]
    if (!before || !after) return text(point)
    return `${text(toward(point, before, cornerRadius))}Q${text(point)} ${text(toward(point, after, cornerRadius))}`
  })
  return `M${parts.join('L')}`
}

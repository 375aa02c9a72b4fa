/** @jsxRuntime automatic */
import type { ReactNode, SVGProps } from 'react'
import type { Color } from '../colors.ts'
import type { Placed } from '../scene/layout.ts'
import type { Chart, ChartStyle } from '../scene/scene.ts'
import { color, dotted, healthColors, hueColors, solid } from './paints.ts'
import { fonts, Text } from './text.tsx'

type Paint = SVGProps<SVGPathElement>

const tint = (fill: Color, fillOpacity: number): Paint => ({ fill: color(fill), fillOpacity })

/** Areas that touch differ in lightness, so none is told apart by its hue alone. */
function paintsFor(own: Color): Readonly<Record<ChartStyle, Paint>> {
  return {
    succeeded: tint('traffic', 0.4),
    failed: tint('danger', 1),
    own: tint(own, 0.6),
    earlier: tint(own, 0.25),
    waiting: tint('ink-3', 0.13),
    impaired: tint('warning', 0.5),
    line: solid(undefined, 'ink', 1.5),
    'own-line': solid(undefined, own, 2),
    'thin-line': solid(undefined, 'ink-3', 1),
    'other-run': { ...solid(undefined, 'ink-2', 1.3), strokeOpacity: 0.7 },
    bound: dotted,
    limit: { ...dotted, stroke: color('danger') },
    axis: solid(undefined, 'line-strong', 1),
    grid: solid(undefined, 'line', 1),
    guide: { ...solid(undefined, 'accent', 1), strokeOpacity: 0.45 },
    action: tint('accent', 1),
    decision: solid('card', 'ink', 1.3),
    cross: solid(undefined, 'danger', 2),
    bracket: solid(undefined, 'ink', 1.2),
  }
}

export function ChartShape({ element: { paths, words, hue }, box }: Placed<Chart>): ReactNode {
  const paints = paintsFor(hueColors(hue ?? 0).fill)
  return (
    <>
      <g transform={`translate(${box.x} ${box.y})`}>
        {paths.map(({ style, d }, at) => (
          <path key={at} d={d} {...paints[style]} />
        ))}
      </g>
      {words.map(({ x, y, text, anchor = 'start', font = 'note', isOnArea, health, maxWidth = box.width }, at) => (
        <Text
          key={at}
          x={box.x + x}
          y={box.y + y}
          maxWidth={maxWidth}
          anchor={anchor}
          font={fonts[font]}
          ink={health ? healthColors[health] : font === 'note' && !isOnArea ? 'ink-2' : 'ink'}
          isName
        >
          {text}
        </Text>
      ))}
    </>
  )
}

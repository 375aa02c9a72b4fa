import { memo, type ReactNode } from 'react'
import { classNames } from '#src/ui/class-names.ts'
import type { AppArrow } from '#workers/contract/view-models/app.ts'
import { hueClass } from '../kit/card.tsx'
import { type Box, type Curve, pathOf } from '../kit/route.ts'
import { curvesThrough, edgeKey, type GraphEdge, type Placement } from './layered-layout.ts'

/** The route that the layout made for an arrow, or else a direct curve. Empty if a card is not on the map. */
export function pathBetween({ paths, boxes }: Placement, edge: GraphEdge): readonly Curve[] {
  const [from, to] = [boxes.get(edge.from), boxes.get(edge.to)]
  if (!from || !to) return []
  return paths.get(edgeKey(edge)) ?? directPath(from, to)
}

function directPath(from: Box, to: Box): readonly Curve[] {
  const side = ({ x, y, width, height }: Box, isRight: boolean) => ({ x: isRight ? x + width : x, y: y + height / 2 })
  if (from.x + from.width < to.x || to.x + to.width < from.x)
    return curvesThrough([side(from, from.x < to.x), side(to, from.x > to.x)])
  const [start, end] = [side(from, false), side(to, false)]
  return [[start, { ...start, x: start.x - 32 }, { ...end, x: end.x - 32 }, end]]
}

const minFanArrows = 3
/** Pink is last, because it is close to the red of problems. */
const hueOrder = [2, 1, 0, 3]

type MapArrowsProps = {
  readonly arrows: readonly AppArrow[]
  readonly placement: Placement
  /** The ID of the card whose arrows stand out, or ''. */
  readonly active: string
}

export const MapArrows = memo(function MapArrows({ arrows, placement, active }: MapArrowsProps): ReactNode {
  // Where the arrows of several cards fan out, a hue for each tells whose they are.
  const fanning = [...new Set(arrows.map(({ from }) => from))].filter(
    (id) => arrows.filter((arrow) => arrow.from === id && placement.paths.has(edgeKey(arrow))).length >= minFanArrows,
  )
  const hueOf = (id: string): string | false =>
    fanning.length > 1 && fanning.includes(id) && hueClass(hueOrder[fanning.indexOf(id) % 4] ?? 0)
  return (
    <svg className={classNames('map-arrows', active && 'has-active')} aria-hidden="true">
      {arrows.map((arrow) => {
        const isActive = arrow.from === active || arrow.to === active
        const isObserved = arrow.type === 'call' && arrow.reasons.length === 0
        const curves =
          isActive || isObserved || placement.paths.has(edgeKey(arrow)) ? pathBetween(placement, arrow) : []
        const [, , before, tip] = curves.at(-1) ?? []
        if (!before || !tip) return null
        const line = curves.map((curve, index) => pathOf(curve).replace(index === 0 ? /^$/ : /^M[^C]+/, '')).join('')
        const back = before.x > tip.x ? 7 : -7
        return (
          <g
            key={edgeKey(arrow)}
            className={classNames(`is-${arrow.type}`, hueOf(arrow.from), isActive && 'is-active')}
          >
            <path d={line} />
            <polygon points={`${tip.x},${tip.y} ${tip.x + back},${tip.y - 4} ${tip.x + back},${tip.y + 4}`} />
            <path className="map-arrow-target" d={line} data-tooltip={arrow.reasons.join(', ') || undefined} />
          </g>
        )
      })}
    </svg>
  )
})

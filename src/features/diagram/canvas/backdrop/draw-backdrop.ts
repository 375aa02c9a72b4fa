// The ground, in the diagram's own coordinates: the sea, the shore with the objects on it, and the walls that wires cross.
import { bottom, type Rect, rect, right } from '../../layout/geometry.ts'
import type { Layout } from '../../layout/model.ts'
import type { Palette } from '../palette.ts'

const quayHeight = 4
const seaBands = 24
const listMargin = 7

export function drawBackdrop(context: CanvasRenderingContext2D, layout: Layout, visible: Rect, palette: Palette): void {
  const { scale, coastY, bounds, objects, machines } = layout
  context.fillStyle = palette.sea
  context.fillRect(visible.x, visible.y, visible.width, visible.height)
  // Flat bands, because a gradient is dithered, and would make a saved picture many times as large.
  context.fillStyle = palette.seaDeep
  const { d: density, f: offset } = context.getTransform()
  const edgeOf = (band: number): number =>
    (Math.round((coastY + ((bottom(bounds) - coastY) * band) / seaBands) * density + offset) - offset) / density
  for (let band = 1; band <= seaBands; band++) {
    context.globalAlpha = band / seaBands
    context.fillRect(
      visible.x,
      edgeOf(band),
      visible.width,
      Math.max(0, (band < seaBands ? edgeOf(band + 1) : bottom(visible)) - edgeOf(band)),
    )
  }

  const beyond = 20 * scale
  const [left, top, end, foot] = [
    visible.x - beyond,
    visible.y - beyond,
    right(visible) + beyond,
    bottom(visible) + beyond,
  ]
  const between = (x: number, y: number, toY: number): Rect => rect(x, y, Math.max(0, end - x), Math.max(0, toY - y))
  const lands = [between(left, top, coastY - (quayHeight * scale) / 2)]
  if (objects?.isBelow) lands.push(between(left, objects.y + (objects.hasTitle ? 1 : -2) * scale, foot))
  else if (objects) lands.push(between(objects.x - listMargin * scale, top, objects.isAshore ? bottom(objects) : foot))
  for (const [color, edge] of [
    [palette.landEdge, scale],
    [palette.land, 0],
  ] as const) {
    context.fillStyle = color
    context.beginPath()
    for (const { x, y, width, height } of lands)
      context.roundRect(x - edge, y - edge, width, height + (quayHeight + 1) * edge, 10 * scale)
    context.fill()
  }

  context.fillStyle = palette.wall
  for (const { role, x, y, width, parts } of machines.values()) {
    const { baseY, roof = 1 } = parts
    if (role !== 'worker' && baseY)
      context.fillRect(x + scale, y + roof * scale, width - 2 * scale, (baseY - roof) * scale)
  }
}

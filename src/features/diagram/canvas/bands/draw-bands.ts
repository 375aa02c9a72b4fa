// Draws the bands of the highlighted Services, under the cards.
import type { Band, Line } from '../../layout/wires/bands.ts'

/** `color` is that of the Service. */
export type DrawnBand = { readonly ready: Path2D; readonly unready: Path2D; readonly color: string }

export function toPaths(band: Band, color: string): DrawnBand {
  return { ready: pathOf(band.ready), unready: pathOf(band.unready), color }
}

/** A Service selects its pods, so these are references: dotted, and faint for endpoints that are not ready. */
export function drawBands(context: CanvasRenderingContext2D, bands: readonly DrawnBand[], zoom: number): void {
  context.lineJoin = 'round'
  context.lineCap = 'round'
  for (const { ready, unready, color } of bands) {
    context.strokeStyle = color
    context.lineWidth = Math.max(2.6, 2 / zoom)
    context.setLineDash([0.1, 2.2 * context.lineWidth])
    context.globalAlpha = 0.45
    context.stroke(unready)
    context.globalAlpha = 1
    context.stroke(ready)
    context.setLineDash([])
  }
  context.lineCap = 'butt'
}

function pathOf(lines: readonly Line[]): Path2D {
  const path = new Path2D()
  for (const line of lines)
    for (const [index, { x, y }] of line.entries()) {
      if (index === 0) path.moveTo(x, y)
      else path.lineTo(x, y)
    }
  return path
}

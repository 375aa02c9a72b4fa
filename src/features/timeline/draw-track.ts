// Draws the timeline's track on a canvas: marks for changes and faults, above bars for the requests.
import type { TimelineView } from '#workers/contract/timeline.ts'
import { sizeOf } from '../../ui/size-of.ts'
import { trackMarks } from './track-marks.ts'

export type TrackPalette = Readonly<Record<'change' | 'success' | 'failure' | 'gone', string>>

export function readTrackPalette(element: Element): TrackPalette {
  const style = getComputedStyle(element)
  const colour = (name: string) => style.getPropertyValue(name).trim()
  return {
    change: colour('--accent'),
    success: colour('--success'),
    failure: colour('--danger'),
    gone: colour('--line-strong'),
  }
}

const size = 4

/** Time before `recordedFromMs` is no longer available, and is hatched. */
export function drawTrack(
  canvas: HTMLCanvasElement,
  view: TimelineView,
  recordedFromMs: number,
  palette: TrackPalette,
): void {
  const { width, height } = sizeOf(canvas)
  const ratio = devicePixelRatio
  if (canvas.width !== Math.round(width * ratio)) canvas.width = Math.round(width * ratio)
  if (canvas.height !== Math.round(height * ratio)) canvas.height = Math.round(height * ratio)
  const context = canvas.getContext('2d')
  if (!context) return
  context.setTransform(ratio, 0, 0, ratio, 0, 0)
  context.clearRect(0, 0, width, height)
  const x = (atMs: number) => ((atMs - view.fromMs) / (view.toMs - view.fromMs)) * width
  drawRequests(context, view.requests, width, height, palette)
  if (recordedFromMs > view.fromMs) hatch(context, Math.min(width, x(recordedFromMs)), height, palette.gone)
  context.fillStyle = palette.change
  context.strokeStyle = palette.failure
  context.lineWidth = 2.2
  for (const { atMs, isFault } of trackMarks(view)) drawMark(context, x(atMs), isFault)
}

/** A bar's height is the rate, against the highest. Failures stand above a gap, so that color is not the only sign. */
function drawRequests(
  context: CanvasRenderingContext2D,
  requests: TimelineView['requests'],
  width: number,
  height: number,
  palette: TrackPalette,
): void {
  const step = width / requests.length
  const bottom = height - 2
  const perRequest = 12 / Math.max(...requests.map(({ succeeded, failed }) => succeeded + failed))
  for (const [index, { succeeded, failed }] of requests.entries()) {
    if (succeeded + failed === 0) continue
    const left = Math.round(index * step)
    const split = bottom - (succeeded > 0 ? Math.max(1.5, succeeded * perRequest) : 0)
    context.globalAlpha = 0.5
    context.fillStyle = palette.success
    context.fillRect(left, split, step - 2, bottom - split)
    context.globalAlpha = 1
    context.fillStyle = palette.failure
    if (failed > 0) context.fillRect(left, split - 1, step - 2, -Math.max(3, failed * perRequest))
  }
}

/** A triangle for a change, and a cross for a fault. */
function drawMark(context: CanvasRenderingContext2D, x: number, isFault: boolean): void {
  const [top, bottom] = [1, 1 + 2 * size]
  context.beginPath()
  context.moveTo(x - size, top)
  if (isFault) {
    context.lineTo(x + size, bottom)
    context.moveTo(x + size, top)
    context.lineTo(x - size, bottom)
    context.stroke()
  } else {
    context.lineTo(x + size, top)
    context.lineTo(x, bottom)
    context.fill()
  }
}

function hatch(context: CanvasRenderingContext2D, width: number, height: number, colour: string): void {
  context.save()
  context.beginPath()
  context.rect(0, 0, width, height)
  context.clip()
  context.globalAlpha = 0.55
  context.strokeStyle = colour
  context.lineWidth = 1
  context.beginPath()
  for (let x = -height; x < width; x += 6) {
    context.moveTo(x, height)
    context.lineTo(x + height, 0)
  }
  context.stroke()
  context.restore()
}

// The outline of a worker, shared by its card and the overview canvas. All in card coordinates.
import { type Rect, rect, type Size } from '../geometry.ts'
import { waterHeight } from './machine-parts.ts'

/** The bow overhangs the card. */
export function hullBox({ width, height }: Size, deckY: number): Rect {
  return rect(0, deckY, width + 4, height - waterHeight - deckY)
}

/** Seen from far away, a ship is mostly hull, so that its name fits. */
export function overviewShape({ width, height }: Size): {
  readonly hull: Rect
  readonly bridge: Rect
  readonly deck: Rect
} {
  const deckY = Math.round(height * 0.5)
  return {
    hull: rect(0, deckY, width, height - waterHeight - deckY),
    bridge: rect(width * 0.05, deckY * 0.3, width * 0.16, deckY * 0.7),
    deck: rect(Math.round(width * 0.25), 0, Math.round(width * 0.68), deckY - 5),
  }
}

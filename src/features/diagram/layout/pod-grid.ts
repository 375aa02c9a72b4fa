// Where pods lie in a hold: the largest containers of which all find room, filled from the bottom up. Pure.
import { type Rect, rect } from './layout.ts'

/** How pods of a hold are drawn: as cards with words, as squares with a glyph, or as bare cells. */
export type Stowage = {
  readonly columns: number
  readonly rows: number
  readonly width: number
  readonly height: number
  readonly detail: 'words' | 'word' | 'glyph' | 'cell'
}

const gap = 3

const sizes: readonly (readonly [width: number, height: number, detail: Stowage['detail']])[] = [
  [101, 34, 'words'],
  [66, 34, 'words'],
  [74, 24, 'word'],
  [48, 24, 'word'],
  [31, 19, 'glyph'],
  [20, 15, 'glyph'],
  [13, 11, 'cell'],
  [9, 8, 'cell'],
  [5, 5, 'cell'],
]

/** The largest containers of which `count` fit into the hold. */
export function stow(hold: Pick<Rect, 'width' | 'height'>, count: number): Stowage {
  for (const [width, height, detail] of sizes) {
    const columns = Math.floor((hold.width + gap) / (width + gap))
    const rows = Math.floor((hold.height + gap) / (height + gap))
    if (columns * rows >= count && columns * rows > 0) return { columns, rows, width, height, detail }
  }
  const side = Math.max(1, Math.floor(Math.sqrt((hold.width * hold.height) / count)) - 1)
  const columns = Math.floor(hold.width / (side + 1))
  return { columns, rows: Math.ceil(count / columns), width: side, height: side, detail: 'cell' }
}

/** Where place `index` is, from the corner of the hold: filled from the bottom up, as a ship is loaded. */
export function placeIn(hold: Pick<Rect, 'width' | 'height'>, stowage: Stowage, index: number): Rect {
  const column = index % stowage.columns
  const row = Math.floor(index / stowage.columns)
  const step = stowage.width < 5 ? 1 : gap
  return rect(
    column * (stowage.width + step),
    hold.height - stowage.height - row * (stowage.height + step),
    stowage.width,
    stowage.height,
  )
}

// Fits pods into an area with the largest tiles that hold them all.
import { clamp, type Rect, rect, type Size } from '../geometry.ts'

export type PodGrid = Size & {
  readonly columns: number
  readonly rows: number
  /** Name and status, name only, status glyph only, or a plain cell. */
  readonly detail: 'words' | 'word' | 'glyph' | 'cell'
}

export const tileGap = 3
/** The font size of a pod's name. */
export const nameSize = 12
export const tileHeight = 33
/** From this height, a pod and its containers also say what they are. */
export const largeTileHeight = 58
/** With its gap. */
export const namedTileWidth = 99

type TileSize = readonly [minWidth: number, maxWidth: number, height: number, detail: PodGrid['detail']]

const sizes: readonly TileSize[] = [
  [46, 140, 18, 'word'],
  [46, 140, 15, 'word'],
  [26, 34, 18, 'glyph'],
  [18, 22, 14, 'glyph'],
  [13, 13, 11, 'cell'],
  [9, 9, 8, 'cell'],
  [5, 5, 5, 'cell'],
]

/** `nameWidths` are those of the longest name, whole and then shortened. A pod loses its status line before its name. */
export function podGrid(
  area: Size,
  count: number,
  nameWidths: readonly number[] = [],
  maxHeight: number = tileHeight,
): PodGrid {
  const large = [84, 72, 62, largeTileHeight, 48, 40]
    .filter((height) => height <= maxHeight)
    .map((height): TileSize => {
      const [least, letters] = height >= largeTileHeight ? [148, 1.17] : [namedTileWidth - tileGap, 1]
      const width = Math.max(least, Math.min(area.width, (nameWidths[0] ?? 0) * letters + 14))
      return [width, Math.max(width, 100 + 1.6 * height), height, 'words']
    })
  const named = [...nameWidths, 0].flatMap((name) =>
    [tileHeight, 18, 15].map((height): TileSize => {
      const isFull = height === tileHeight
      const width = Math.max(namedTileWidth - tileGap, name + (isFull ? 12 : 20))
      return [clamp(area.width, 60, width), Math.max(168, width + 16), height, isFull ? 'words' : 'word']
    }),
  )
  for (const [minWidth, maxWidth, height, detail] of [...large, ...named, ...sizes]) {
    const columns = Math.floor((area.width + tileGap) / (minWidth + tileGap))
    const rows = Math.floor((area.height + tileGap) / (height + tileGap))
    if (columns * rows < Math.max(1, count)) continue
    return {
      columns,
      rows,
      width: Math.min(maxWidth, Math.floor((area.width + tileGap) / columns) - tileGap),
      height,
      detail,
    }
  }
  let step = 5
  while (step > 0.1 && Math.floor(area.width / step) * Math.floor(area.height / step) < count) step *= 0.8
  const columns = Math.max(1, Math.floor(area.width / step))
  return { columns, rows: Math.ceil(count / columns), width: step * 0.8, height: step * 0.8, detail: 'cell' }
}

/** The box of a slot, relative to the area. Slots fill from the bottom up. */
export function slotBox(area: Size, { columns, width, height }: PodGrid, slot: number): Rect {
  const space = width < 5 ? width / 4 : tileGap
  return rect(
    (slot % columns) * (width + space),
    area.height - height - Math.floor(slot / columns) * (height + space),
    width,
    height,
  )
}

// The berths of the ships: how large they are, how far apart, and which is whose. Pure.

export const shipWidth = 372
export const shipHeight = 256
export const columnStep = shipWidth + 28
/** From one row of ships to the next: room for the lanes between them. */
export const rowStep = shipHeight + 84

/** A ship's place in the fleet; `aside`: how far it has moved for the zones before it. */
export type Berth = { readonly column: number; readonly row: number; readonly aside?: number }

/**
 * Berths of a fleet: three side by side, then one more column or row at a time, whichever keeps the chart about as
 * wide as a screen. The berth of ship k is the same for any number of ships.
 */
export function fleet(count: number): readonly Berth[] {
  const berths: { column: number; row: number }[] = []
  let columns = 0
  let rows = 1
  while (berths.length < count) {
    const isTooWide = columns >= 3 && (columns * columnStep) / (402 + rows * rowStep) > 1.62
    if (isTooWide) {
      for (let column = 0; column < columns; column++) berths.push({ column, row: rows })
      rows++
    } else {
      for (let row = 0; row < rows; row++) berths.push({ column: columns, row })
      columns++
    }
  }
  return berths.slice(0, count)
}

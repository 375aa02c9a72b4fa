// Ships moored by zone: each zone is a stretch of water with its name over it. Within a zone no ship moves when others join;
// the zones beyond move aside when one grows. Pure.

import type { Point, Rect } from './layout.ts'
import { type Berth, columnStep, fleet, rowStep, shipHeight, shipWidth } from './worker-grid.ts'

export type Zone = Rect & {
  /** '' for nodes that are in none. */
  readonly name: string
  readonly count: number
  /** How tall its name's line is: as large as the fleet is, so that it can be read with all of it in sight. */
  readonly nameHeight: number
}

export type Mooring = {
  readonly berths: readonly Berth[]
  readonly zones: readonly Zone[]
  /** How far the ships lie down to make room for the names. */
  readonly down: number
}

/** From the edge of a zone to its ships. */
const margin = 12
/** From the top of a zone to where its ships would lie without names. */
const above = 70
/** Where the lanes over a row of ships begin. */
const lanes = 55
const growth = 1.25

/** The zones side by side, in the order in which their first machines are listed: few ships move for them. */
export function moorBeside(zoneOf: readonly string[], corner: Point): Mooring {
  const rows = rowsFor(zoneOf.length)
  const down = 10 + 12 * (rows - 1)
  const berths: Berth[] = new Array(zoneOf.length)
  const zones: Zone[] = []
  let column = 0
  let aside = 0
  for (const [name, ships] of shipsByZone(zoneOf)) {
    for (const [index, ship] of ships.entries())
      berths[ship] = { column: column + Math.floor(index / rows), row: index % rows, aside }
    const columns = Math.ceil(ships.length / rows)
    const x = corner.x + column * columnStep + aside - margin
    const height = above + down + (Math.min(rows, ships.length) - 1) * rowStep + shipHeight
    const width = (columns - 1) * columnStep + shipWidth + 2 * margin
    const nameHeight = above - lanes + down
    zones.push({ x, y: corner.y - above, width, height, name, count: ships.length, nameHeight })
    column += columns
    aside += 24 + 10 * rows
  }
  return { berths, zones, down }
}

/** The zones below each other, for phones. */
export function moorBelow(zoneOf: readonly string[], corner: Point): Mooring {
  const berths: Berth[] = new Array(zoneOf.length)
  const zones: Zone[] = []
  let row = 0
  for (const [name, ships] of shipsByZone(zoneOf)) {
    for (const [index, ship] of ships.entries()) berths[ship] = { column: 0, row: row + index }
    const y = corner.y + row * rowStep - above - 8
    const height = above + 8 + (ships.length - 1) * rowStep + shipHeight
    zones.push({ x: corner.x, y, width: shipWidth, height, name, count: ships.length, nameHeight: 24 })
    row += ships.length
  }
  return { berths, zones, down: 0 }
}

/** Grows in leaps, so that a fleet that grows is seldom moored anew. */
function rowsFor(count: number): number {
  const most = Math.max(1, ...fleet(count).map(({ row }) => row + 1))
  let rows = 1
  for (let next = 2; next <= most; next = Math.ceil(next * growth)) rows = next
  return rows
}

function shipsByZone(zoneOf: readonly string[]): ReadonlyMap<string, readonly number[]> {
  const byZone = new Map<string, number[]>()
  for (const [ship, zone] of zoneOf.entries()) {
    const ships = byZone.get(zone)
    if (ships) ships.push(ship)
    else byZone.set(zone, [ship])
  }
  return byZone
}

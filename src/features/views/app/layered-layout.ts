// Lays out one connected graph in columns. Dagre assigns the columns and the order within each, which minimizes crossings.
// The coordinates are computed here: dagre's keep long arrows straight at any cost in height, and a pane is low.
import { Graph, layout } from '@dagrejs/dagre'
import type { Box, Curve, Point } from '../kit/route.ts'
import type { Size } from '../kit/use-size.ts'

export type GraphNode = Size & { readonly id: string; readonly isEntry: boolean }
export type GraphEdge = { readonly from: string; readonly to: string }
export type Placement = Size & {
  readonly boxes: ReadonlyMap<string, Box>
  /** By `edgeKey`. */
  readonly paths: ReadonlyMap<string, readonly Curve[]>
}

/** A card, or the place at which an arrow passes through a column. `y` is its middle. */
type Slot = { readonly node?: GraphNode; readonly order: number; readonly neighbors: Slot[]; y: number }

const columnGap = { min: 38, max: 84 }
const rowGap = { min: 9, max: 26 }
const laneGap = 6
const sweeps = 24

export function edgeKey({ from, to }: GraphEdge): string {
  return `${from} ${to}`
}

/** Spreads out to fill `room`, and exceeds it only as far as it must. */
export function layOutLayers(nodes: readonly GraphNode[], edges: readonly GraphEdge[], room: Size): Placement {
  const ranks = assignColumns(nodes, edges, room)
  const rankOf = (id: string): number => ranks.get(id) ?? 0
  // An arrow that closes a cycle is routed as its reverse.
  const forward = (edge: GraphEdge): GraphEdge =>
    rankOf(edge.from) < rankOf(edge.to) ? edge : { from: edge.to, to: edge.from }
  const links = [...new Map(edges.map(forward).map((edge) => [edgeKey(edge), edge])).values()]
  const graph = runDagre(nodes, links, ({ from, to }) => rankOf(to) - rankOf(from))

  const columns: Slot[][] = Array.from({ length: Math.max(...ranks.values()) + 1 }, () => [])
  const addSlot = (rank: number, order: number, node?: GraphNode): Slot => {
    const slot = { ...(node && { node }), order, neighbors: [], y: 0 }
    columns[rank]?.push(slot)
    return slot
  }
  const slots = new Map(nodes.map((node) => [node.id, addSlot(rankOf(node.id), graph.node(node.id).y ?? 0, node)]))
  const chains = links.map((link) => {
    // Dagre has a point at each end, in each gap between columns, and in each column that the edge passes.
    const points: readonly Point[] = graph.edge(link.from, link.to).points ?? []
    const lanes = Array.from({ length: rankOf(link.to) - rankOf(link.from) - 1 }, (_, index) =>
      addSlot(rankOf(link.from) + index + 1, points[2 * index + 2]?.y ?? 0),
    )
    const chain = [slots.get(link.from), ...lanes, slots.get(link.to)] as Slot[]
    for (const [index, slot] of chain.entries())
      slot.neighbors.push(...[chain[index - 1], chain[index + 1]].filter((one) => one !== undefined))
    return { link, chain }
  })
  for (const column of columns) column.sort((a, b) => a.order - b.order)
  const height = placeRows(columns, room.height)

  const widths = columns.map((column) => Math.max(0, ...column.map(({ node }) => node?.width ?? 0)))
  const gap = clamp((room.width - sum(widths)) / Math.max(1, widths.length - 1), columnGap)
  const lefts = widths.map((_, rank) => Math.round(sum(widths.slice(0, rank)) + rank * gap))
  const leftOf = (rank: number): number => lefts[rank] ?? 0
  const rightOf = (rank: number): number => leftOf(rank) + (widths[rank] ?? 0)
  const boxes = new Map(
    nodes.map(({ id, height: own }): [string, Box] => {
      const y = Math.round((slots.get(id)?.y ?? 0) - own / 2)
      return [id, { x: leftOf(rankOf(id)), y, width: widths[rankOf(id)] ?? 0, height: own }]
    }),
  )
  const routes = new Map(
    chains.map(({ link, chain }) => {
      const first = rankOf(link.from)
      const points = chain.flatMap(({ y }, index) => [
        { x: leftOf(first + index), y },
        { x: rightOf(first + index), y },
      ])
      // Arrows arrive side by side, in the order in which they approach.
      const arriving = chains.filter((one) => one.link.to === link.to).map((one) => one.chain.at(-2) as Slot)
      const place = arriving.sort((a, b) => a.y - b.y).indexOf(chain.at(-2) as Slot) - (arriving.length - 1) / 2
      const step = Math.min(10, ((boxes.get(link.to)?.height ?? 0) - 14) / arriving.length)
      const end = points.at(-2) as Point
      return [edgeKey(link), [...points.slice(1, -2), { x: end.x, y: end.y + place * step }]]
    }),
  )
  const paths = new Map(
    edges.map((edge) => {
      const points = routes.get(edgeKey(forward(edge))) ?? []
      return [edgeKey(edge), curvesThrough(forward(edge) === edge ? points : [...points].reverse())]
    }),
  )
  return { width: rightOf(columns.length - 1), height, boxes, paths }
}

/** Level at every point, so that it is straight within a column and bends between two. */
export function curvesThrough(points: readonly Point[]): readonly Curve[] {
  return points.slice(1).map((end, index) => {
    const start = points[index] as Point
    const reach = (end.x - start.x) * 0.55
    return [start, { x: start.x + reach * 0.8, y: start.y }, { x: end.x - reach * 1.25, y: end.y }, end]
  })
}

function runDagre(nodes: readonly GraphNode[], edges: readonly GraphEdge[], minlen: (edge: GraphEdge) => number) {
  const graph = new Graph().setGraph({ rankdir: 'LR', acyclicer: 'greedy' })
  for (const { id, width, height } of nodes) graph.setNode(id, { width, height })
  for (const edge of edges) graph.setEdge(edge.from, edge.to, { minlen: minlen(edge) })
  layout(graph)
  return graph
}

/** Entries come first. A column that is too tall passes on to the next one the cards that lead nowhere. */
function assignColumns(nodes: readonly GraphNode[], edges: readonly GraphEdge[], room: Size): Map<string, number> {
  const graph = runDagre(nodes, edges, () => 1)
  const xs = [...new Set(nodes.map(({ id }) => graph.node(id).x ?? 0))].sort((a, b) => a - b)
  const isFirst = ({ id, isEntry }: GraphNode): boolean => isEntry && !edges.some(({ to }) => to === id)
  const ranks = new Map(nodes.map((node) => [node.id, isFirst(node) ? 0 : xs.indexOf(graph.node(node.id).x ?? 0)]))
  const area = sum(nodes.map(({ width, height }) => (width + columnGap.min) * (height + rowGap.min)))
  const maxHeight = Math.max(room.height, Math.sqrt((1.7 * area * room.height) / room.width))
  for (let rank = 1; rank <= Math.max(...ranks.values()); rank++) {
    const column = nodes.filter(({ id }) => ranks.get(id) === rank)
    let height = sum(column.map((node) => node.height + rowGap.min))
    for (const node of column.slice(1).reverse())
      if (height > maxHeight && !edges.some(({ from }) => from === node.id)) {
        ranks.set(node.id, rank + 1)
        height -= node.height + rowGap.min
      }
  }
  return ranks
}

/** Moves each slot toward the mean of its neighbors, keeping the order and the gaps. Returns the height. */
function placeRows(columns: readonly (readonly Slot[])[], roomHeight: number): number {
  const heightOf = (slot: Slot | undefined): number => slot?.node?.height ?? 0
  /** The least distance from the top of a column to the middle of each slot. */
  const offsetsOf = (column: readonly Slot[], gap: number): number[] => {
    let y = 0
    return column.map((slot, index) => {
      const above = column[index - 1]
      const space = !above ? 0 : above.node && slot.node ? gap : above.node || slot.node ? gap * 0.7 : laneGap
      y += heightOf(above) / 2 + space + heightOf(slot) / 2
      return y
    })
  }
  const extentOf = (column: readonly Slot[], gap: number): number =>
    (offsetsOf(column, gap).at(-1) ?? 0) + heightOf(column.at(-1)) / 2
  const tallest = (gap: number): number => Math.max(...columns.map((column) => extentOf(column, gap)))
  const limit = Math.max(roomHeight, tallest(rowGap.min))
  const stacks = columns.map((column) => {
    let gap = rowGap.max
    while (gap > rowGap.min && extentOf(column, gap) > limit) gap--
    return { column, offsets: offsetsOf(column, gap), slack: limit - extentOf(column, gap) }
  })
  for (const { column, offsets, slack } of stacks)
    for (const [index, slot] of column.entries()) slot.y = (offsets[index] ?? 0) + slack / 2
  for (let sweep = 0; sweep < sweeps; sweep++)
    for (const { column, offsets, slack } of sweep % 2 === 0 ? stacks : [...stacks].reverse()) {
      const wanted = column.map(
        ({ neighbors, y }, index) =>
          mean(
            neighbors.map((one) => one.y),
            y,
          ) - (offsets[index] ?? 0),
      )
      for (const [index, shift] of nondecreasing(wanted).entries())
        (column[index] as Slot).y = (offsets[index] ?? 0) + clamp(shift, { min: 0, max: slack })
    }
  const all = columns.flat()
  const top = Math.min(...all.map((slot) => slot.y - heightOf(slot) / 2))
  for (const slot of all) slot.y -= top
  return Math.ceil(Math.max(...all.map((slot) => slot.y + heightOf(slot) / 2)))
}

/** The closest nondecreasing sequence, by pooling adjacent violators: 1, 5, 3 becomes 1, 4, 4. */
function nondecreasing(values: readonly number[]): readonly number[] {
  const pools: number[][] = []
  for (const value of values) {
    let pool = [value]
    while (pools.length > 0 && mean(pools.at(-1) ?? []) > mean(pool)) pool = [...(pools.pop() ?? []), ...pool]
    pools.push(pool)
  }
  return pools.flatMap((pool) => pool.map(() => mean(pool)))
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function mean(values: readonly number[], otherwise = 0): number {
  return values.length > 0 ? sum(values) / values.length : otherwise
}

function clamp(value: number, { min, max }: { readonly min: number; readonly max: number }): number {
  return Math.min(max, Math.max(min, value))
}

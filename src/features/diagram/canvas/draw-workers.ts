// Ships far out, on a canvas: a hull for each, its name where there is room, and a ring around what is selected.
import type { MachineView, NodeView } from '../../../../workers/contract.ts'
import type { PlacedMachine, Rect } from '../layout/layout.ts'
import type { Palette } from './palette.ts'

const namesFrom = 0.19
const hull = new Path2D(
  'M4 149 C60 152 250 153 318 147 C340 145 356 140 369 131 C366 158 353 196 339 224 L30 224 C18 224 13 216 11 204 Z M12 149V32q0-8 8-8h112q8 0 8 8v117z',
)

/** What of a machine and its node is to be told from afar. */
export type ShipState = 'fine' | 'cordoned' | 'bad' | 'off'

export function shipStateOf(machine: MachineView | undefined, node: NodeView | undefined): ShipState {
  if (machine?.on === false) return 'off'
  if (node?.ready !== 'True' || machine?.partition !== 'none') return 'bad'
  return node.unschedulable ? 'cordoned' : 'fine'
}

/** How much is seen of a ship without power. */
export const offAlpha = 0.45

/** A frame around a ship with which something is the matter. */
export function markShip(
  context: CanvasRenderingContext2D,
  placed: PlacedMachine,
  state: ShipState,
  zoom: number,
  palette: Palette,
): void {
  if (state === 'fine') return
  context.lineWidth = Math.max(5, 1.6 / zoom)
  context.strokeStyle = state === 'cordoned' ? palette.accent : palette.shapes.refused
  context.setLineDash(state === 'off' ? [18, 12] : [])
  context.strokeRect(placed.x, placed.y, placed.width, placed.height)
  context.setLineDash([])
}

export function drawShip(
  context: CanvasRenderingContext2D,
  placed: PlacedMachine,
  state: ShipState,
  zoom: number,
  palette: Palette,
): void {
  context.save()
  context.globalAlpha = state === 'off' ? offAlpha : 1
  context.fillStyle = state === 'off' ? palette.chartInk : palette.hull
  context.translate(placed.x, placed.y)
  context.fill(hull)
  context.restore()
  if (zoom < namesFrom) return
  context.fillStyle = '#ffffff'
  context.font = `700 34px ${palette.words}`
  context.fillText(placed.name, placed.x + 26, placed.y + 198)
}

export function ringAround(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Rect,
  zoom: number,
  colour: string,
): void {
  const gap = 4 / zoom
  context.lineWidth = 3 / zoom
  context.strokeStyle = colour
  context.strokeRect(x - gap, y - gap, width + 2 * gap, height + 2 * gap)
}

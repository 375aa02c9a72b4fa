// The inside of a machine whose components are not all drawn.
import { controlPlaneComponents, isDrawn, nodeComponents, type Parts } from '#lesson/parts.ts'
import { bottom, move, type Rect, rect, right } from '../geometry.ts'
import type { End, MachineParts, PlacedMachine } from '../model.ts'
import { spread } from './machine-parts.ts'

/** One box, with the open components below its name. Once its own four are open, it has the full layout. */
export function closeControlPlane(full: MachineParts, parts: Parts, spacing: number): MachineParts {
  const open = controlPlaneComponents.filter((name) => isDrawn(parts, name))
  if (!parts) return full
  if (open.length === controlPlaneComponents.length) {
    const cards = Object.fromEntries(Object.entries(full.cards).filter(([name]) => isDrawn(parts, name)))
    return { ...full, cards, closedBox: rect(0, 0, full.width, full.height) }
  }
  const width = Math.min(full.width, open.length > 2 ? 400 : 300)
  const header = Math.round(46 + spacing * (open.length > 0 ? 8 : 40))
  const step = Math.round(34 + 16 * spacing)
  const rows = [open.filter((name) => name !== 'kube-apiserver'), open.filter((name) => name === 'kube-apiserver')]
    .filter((names) => names.length > 0)
    .map((names, index) => spread(names, rect(10, header + index * step, width - 20, step - 10), 6))
  const height = header + rows.length * step
  return {
    width,
    height,
    form: 'row',
    cards: Object.assign({}, ...rows),
    nameplate: rect(10, 2, width - 20, header - 4),
    podArea: rect(width - 46, 4, 40, header - 10),
    closedBox: rect(0, 0, width, height),
  }
}

/** The bridge has a row of windows above the open components, and leaves the room that it saves to the pods. */
export function closeWorker(full: MachineParts, parts: Parts): MachineParts {
  const open = nodeComponents.filter((name) => isDrawn(parts, name))
  const lowest = full.cards['kube-proxy']
  if (open.length === nodeComponents.length || !lowest) return full
  const step = lowest.height + 3
  const cards = Object.fromEntries(
    open.map((name, index) => [name, { ...lowest, y: lowest.y - (open.length - 1 - index) * step }]),
  )
  const height = 22 + Math.max(1, open.length) * step
  const closedBox = rect(lowest.x - 4, bottom(lowest) + 3 - height, open.length > 0 ? lowest.width + 8 : 60, height)
  const x = right(closedBox) + 6
  const podArea: Rect =
    full.form === 'row'
      ? { ...full.podArea, x, width: right(full.podArea) - x }
      : { ...full.podArea, height: closedBox.y - 6 }
  return { ...full, cards, podArea, closedBox }
}

/** Where wires and messages reach a component: at its card, or at the box that it is closed in. */
export function componentEnd(machine: PlacedMachine, name: string): End | undefined {
  const box = machine.cards[name]
  const { closedBox } = machine.parts
  return box ? { machine, name, box } : closedBox && { machine, name, box: move(closedBox, machine), isClosed: true }
}

import { isDrawn, nodeComponents, type Parts } from '#common/lesson/parts.ts'
import { clamp, type Rect, rect, type Size } from '../geometry.ts'
import type { MachineParts } from '../model.ts'
import { textWidth } from '../text-width.ts'
import { spread, waterHeight } from './machine-parts.ts'

const nameHeight = 23
const rowStep = 24
const maxCapsule = 104
const railHeight = 5
export const bridge = { width: 108, minHeight: 104, maxHeight: 146, minShipWidth: 250 }
const bridgedHull = 74

type ShipOptions = {
  readonly drawnParts: Parts
  readonly namesComponents: boolean
  /** Requests need a way up beside the pods. */
  readonly hasClients: boolean
}

/** The roomy ship, whose components say what they do. The kubelet stands above the runtime that it calls. */
export function bridgedParts({ width, height }: Size, { hasClients }: ShipOptions): MachineParts {
  const baseY = height - waterHeight - bridgedHull
  const tall = clamp(baseY - 22, bridge.minHeight, bridge.maxHeight)
  const step = (tall - 22) / 2
  const capsule = (y: number, high = Math.min(46, step - 5)): Rect => rect(10, y, bridge.width - 8, high)
  const deckX = bridge.width + 13
  return {
    width,
    height,
    baseY,
    bridge: rect(6, baseY - tall, bridge.width, tall),
    cards: {
      kubelet: capsule(baseY - step - 1),
      containerd: capsule(baseY + 8, 35),
      'kube-proxy': capsule(baseY - 2 * step - 2),
    },
    podArea: rect(deckX, 0, width - deckX - (hasClients ? 27 : 22), baseY - 2),
    nameplate: rect(16, baseY + 46, width - 44, 24),
    rule: { x: width - 14, y: baseY + 25 },
  }
}

/** The compact ship: the whole deck is for pods, and the hull has the open components and the name. */
export function workerParts(
  { width, height }: Size,
  { drawnParts: parts, namesComponents, hasClients }: ShipOptions,
): MachineParts {
  const open = nodeComponents.filter((name) => isDrawn(parts, name))
  const inner = width - 18
  const rows: string[][] = []
  let free = 0
  for (const name of open) {
    const needed = namesComponents ? textWidth(name, 12) + 8 : 1
    if (needed > free) {
      rows.push([])
      free = inner + 3
    }
    rows.at(-1)?.push(name)
    free -= needed
  }
  const hull = nameHeight + rows.length * rowStep + railHeight
  const deckY = height - waterHeight - hull
  const cards = rows.map((names, index) =>
    spread(names, rect(6, deckY + railHeight + index * rowStep, Math.min(inner, names.length * maxCapsule), 21), 3),
  )
  const nameY = deckY + rows.length * rowStep + 3
  return {
    width,
    height,
    cards: Object.assign({}, ...cards),
    baseY: deckY,
    podArea: rect(2, 0, width - (hasClients ? 17 : 6), deckY - 2),
    nameplate: rect(9, nameY, width - (hasClients ? 25 : 20), nameHeight - 2),
    rule: { x: width - 7, y: nameY + 10 },
    ...(open.length < nodeComponents.length && { closedBox: rect(4, nameY, width - 16, nameHeight) }),
  }
}

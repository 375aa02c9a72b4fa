// The inside of each kind of machine card, for the size that the card is given.
import type { MachineRole } from '#workers/contract/topology.ts'
import { bottom, clamp, type Point, type Rect, rect, type Size } from '../geometry.ts'
import type { MachineParts } from '../model.ts'
import { textWidth } from '../text-width.ts'

const externalComponents: Partial<Record<MachineRole, string>> = { laptop: 'kubectl', 'load-balancer': 'haproxy' }

/** Space for the waves below a ship's hull. */
export const waterHeight = 6
/** The spacing at which the control plane's cards are as low as their names allow. */
export const tightSpacing = -1

/** Moves a control plane's pods to an area of their own below its components, where they have room for names. */
export function withPodDeck(parts: MachineParts, height: number): MachineParts {
  const { baseY = 0, nameplate, closedBox, rule, ownLabel: _, ...rest } = parts
  const lowered = <Place extends Point>(place: Place): Place =>
    place.y < baseY ? place : { ...place, y: place.y + height }
  return {
    ...rest,
    hasDeck: true,
    height: parts.height + height,
    baseY: baseY + height,
    cards: Object.fromEntries(Object.entries(parts.cards).map(([name, box]) => [name, lowered(box)])),
    podArea: rect(10, baseY + 3, parts.width - 32, height - 6),
    ...(nameplate && { nameplate: lowered(nameplate) }),
    ...(rule && { rule: lowered(rule) }),
    ...(closedBox && { closedBox }),
  }
}

/** Fills a row. Each card gets the width of its name; etcd, whose subtitle is longer than its name, gets more of the rest. */
export function spread(names: readonly string[], row: Rect, gap: number): Record<string, Rect> {
  const available = row.width - gap * (names.length - 1)
  const needed = (name: string): number => textWidth(name, 13) + 10
  const share = (name: string): number => (name === 'etcd' ? 2.4 : 1)
  const total = (of: (name: string) => number): number => names.reduce((sum, name) => sum + of(name), 0)
  const spare = available - total(needed)
  const cards: Record<string, Rect> = {}
  let { x } = row
  for (const name of names) {
    const width =
      spare < (names.includes('etcd') ? 0 : -12 * names.length)
        ? (needed(name) * available) / total(needed)
        : needed(name) + (spare * share(name)) / total(share)
    cards[name] = { ...row, x, width }
    x += width + gap
  }
  return cards
}

/** Makes room for an etcd that the user started: below a worker's pods, or beside the laptop's kubectl. */
export function withEtcd(role: MachineRole, parts: MachineParts): MachineParts {
  const { podArea: area, cards } = parts
  if (role === 'laptop') {
    const kubectl = { ...area, width: area.width - 40 }
    return { ...parts, cards: { kubectl, etcd: { ...area, x: area.x + area.width - 38, width: 38 } }, podArea: kubectl }
  }
  if (role !== 'worker') return parts
  const height = Math.min(21, area.height / 2)
  const etcd = rect(area.x, bottom(area) - height, Math.min(area.width, 78), height)
  return { ...parts, cards: { ...cards, etcd }, podArea: { ...area, height: area.height - height - 3 } }
}

/** A machine that is not a node and runs one component. Its own name is left out where there is no room. */
export function externalParts(role: MachineRole, { width, height }: Size): MachineParts {
  const isHoused = role === 'laptop' || role === 'etcd' || role === 'load-balancer'
  const hasName = role === 'etcd' || (role !== 'visitors' && height >= 46)
  const baseY = height - (hasName ? 16 : isHoused ? 3 : 0)
  const padding = isHoused ? clamp((baseY - 22) / 2, 2, 7) : 0
  const card = rect(padding, padding, width - 2 * padding, baseY - 2 * padding)
  return {
    width,
    height,
    cards: { [externalComponents[role] ?? role]: card },
    podArea: card,
    ...(isHoused && { baseY }),
    ...(hasName && { nameplate: rect(0, baseY, width, 16) }),
  }
}

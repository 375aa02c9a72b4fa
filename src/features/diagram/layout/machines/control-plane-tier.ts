// Places every machine on the shore: control planes side by side, external machines to their left or above them.
// Each external machine gets a gutter that only wires with the same destination share.
import type { Parts } from '#common/lesson/parts.ts'
import type { MachineRole } from '#workers/contract/topology.ts'
import { center, clamp, type Point, type Rect } from '../geometry.ts'
import type { Machine, MachineParts } from '../model.ts'
import { controlPlaneParts, minTightRowWidth } from './control-plane-parts.ts'
import { externalParts, withPodDeck } from './machine-parts.ts'

export type TierSlot = Machine &
  Point & { readonly parts: MachineParts; readonly gutterX: number; readonly channelY?: number }
export type Tier = {
  readonly slots: readonly TierSlot[]
  readonly bottom: number
}

/** In a row, the registry's wire leaves on the left. */
const order: readonly MachineRole[] = ['registry', 'laptop', 'load-balancer', 'cloud']
const gap = 12
const sideGap = 20
/** Several control planes need this much each to keep their components' names. */
const minPlaneWidth = 192

export function controlPlaneTier(
  machines: readonly Machine[],
  area: Omit<Rect, 'height'>,
  isNarrow: boolean,
  spacing: number,
  drawnParts: Parts,
  deckHeight: number,
): Tier {
  const withRole = (role: MachineRole): readonly Machine[] => machines.filter((machine) => machine.role === role)
  const [planes, members, externals] = [withRole('control-plane'), withRole('etcd'), order.flatMap(withRole)]
  const sideWidth = isNarrow ? 68 : area.width >= 660 ? 96 : 88
  const besideWidth = area.width - sideWidth - sideGap
  const hasSide =
    planes.length > 0 &&
    externals.length > 0 &&
    (planes.length > 1
      ? besideWidth / planes.length >= minPlaneWidth
      : !isNarrow || (spacing < 0 && externals.length < 4 && besideWidth >= minTightRowWidth))
  const width = hasSide ? besideWidth : area.width
  const rightX = area.x + area.width
  const x = rightX - width
  const step = (width + gap) / planes.length
  const own = controlPlaneParts(step - gap, {
    parts: drawnParts,
    hasEtcd: members.length === 0,
    hasCloud: withRole('cloud').length > 0,
    spacing,
  })
  const parts = deckHeight > 0 ? withPodDeck(own, deckHeight) : own
  // A single small box is centered above the workers, and the machines at its side follow it.
  const inset = planes.length === 1 ? Math.max(0, area.x + (area.width - parts.width) / 2 - x) : 0
  const sideInset = hasSide ? Math.max(0, inset - 70) : 0
  const apiGutter = x + sideInset - gap / 2
  const gutters: Partial<Record<MachineRole, number>> = hasSide
    ? { registry: apiGutter - 5, cloud: apiGutter - 10 }
    : { registry: apiGutter - 3.5, cloud: rightX + 2.5 }
  const slots: TierSlot[] = []
  let { y } = area

  const addRow = (row: readonly Machine[], height: number): void => {
    if (row.length === 0) return
    const rowStep = Math.min(row === members ? 190 : 112, (width + 6) / row.length)
    for (const [index, machine] of row.entries()) {
      const { role } = machine
      const hasChannel = role !== 'registry'
      slots.push({
        ...machine,
        x: x + index * rowStep,
        y,
        parts: externalParts(role, { width: rowStep - 6, height }),
        gutterX: gutters[role] ?? apiGutter,
        ...(hasChannel && { channelY: y + height + 4 }),
      })
    }
    y += height + gap
  }
  if (!hasSide) addRow(externals, spacing >= 0.5 ? 36 : spacing < 0 ? 24 : 28)
  addRow(members, spacing >= 0.5 ? 53 : 39)
  for (const [index, machine] of planes.entries())
    slots.push({ ...machine, x: x + inset + index * step, y, parts, gutterX: apiGutter + index * step })
  const bottom = planes.length > 0 ? y + parts.height : y - gap

  const sideStep = Math.min(72, (bottom - area.y + 6) / externals.length)
  const hubY = y + center(parts.cards['kube-apiserver'] ?? parts.closedBox ?? parts.podArea).y
  for (const [index, machine] of (hasSide ? externals : []).entries()) {
    const height = Math.min(sideStep - 6, 59)
    const side = externalParts(machine.role, { width: sideWidth, height })
    slots.push({
      ...machine,
      x: area.x + sideInset,
      y:
        machine.role === 'laptop' && index === externals.length - 1
          ? clamp(hubY - center(side.podArea).y, area.y + index * sideStep, bottom - height)
          : area.y + index * sideStep,
      parts: side,
      gutterX: gutters[machine.role] ?? apiGutter,
    })
  }
  return { slots, bottom }
}

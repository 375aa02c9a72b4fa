// Of a large fleet only the ships in sight are cards. What is in sight changes in steps, so that a small move changes
// nothing. Pure, but for the hooks.
import { type RefObject, useEffect, useMemo, useState } from 'react'
import { sizeOf } from '../../../ui/size-of.ts'
import { type Layout, overlaps, type PlacedMachine, rect } from '../layout/layout.ts'
import { farZoom } from './detail.ts'
import { useViewport, type Viewport } from './viewport.ts'

/** From so many machines on, cards come and go with the sight. */
export const largeFleet = 60
const step = 100
const mostUnseen = 10

/** The machines that are drawn as cards: all of a small fleet; of a large one those in sight, and far out no ships at all. */
export function useMachinesInSight(layout: Layout, root: RefObject<HTMLElement | null>): readonly PlacedMachine[] {
  const isLarge = layout.machines.size > largeFleet
  const sight = useViewport((view) => (isLarge ? sightKey(view, root.current) : ''))
  return useMemo(() => machinesIn(layout, isLarge ? sight : undefined), [layout, isLarge, sight])
}

function sightKey({ x, y, zoom }: Viewport, element: HTMLElement | null): string {
  if (zoom < farZoom || !element) return 'far'
  const left = Math.floor(-x / zoom / step)
  const top = Math.floor(-y / zoom / step)
  const { width, height } = sizeOf(element)
  const right = Math.ceil((width - x) / zoom / step)
  const bottom = Math.ceil((height - y) / zoom / step)
  return `${left} ${top} ${right} ${bottom}`
}

export function machinesIn(layout: Layout, sight: string | undefined): readonly PlacedMachine[] {
  const machines = [...layout.machines.values()]
  if (sight === undefined) return machines
  if (sight === 'far') return machines.filter(({ role }) => role !== 'worker')
  const [left = 0, top = 0, right = 0, bottom = 0] = sight.split(' ').map((edge) => Number(edge) * step)
  const seen = rect(left, top, right - left, bottom - top)
  return machines.filter((machine) => machine.role !== 'worker' || overlaps(machine, seen))
}

/** Ships of a large fleet become cards one in each frame: a row of them at once would bring the chart to a halt. */
export function useOneByOne(layout: Layout, wanted: readonly PlacedMachine[]): readonly PlacedMachine[] {
  const isLarge = layout.machines.size > largeFleet
  const [ships, setShips] = useState<readonly string[]>([])
  useEffect(() => {
    if (!isLarge) return
    const inSight = wanted.filter(({ role }) => role === 'worker').map(({ name }) => name)
    const next = oneMore(ships, inSight)
    if (next === ships) return
    const frame = requestAnimationFrame(() => setShips(next))
    return () => cancelAnimationFrame(frame)
  }, [isLarge, wanted, ships])
  return useMemo(() => {
    if (!isLarge) return wanted
    return [
      ...wanted.filter(({ role }) => role !== 'worker'),
      ...ships.flatMap((name) => layout.machines.get(name) ?? []),
    ]
  }, [isLarge, layout, wanted, ships])
}

/**
 * The ships that are cards, the oldest first, after one more has come of those in sight; the same list when there is nothing
 * to do. Some that are out of sight stay, for whoever moves the chart back.
 */
export function oneMore(ships: readonly string[], inSight: readonly string[]): readonly string[] {
  const next = inSight.find((name) => !ships.includes(name))
  const unseen = ships.filter((name) => !inSight.includes(name))
  const leaving = unseen.slice(0, Math.max(0, unseen.length - Math.min(inSight.length, mostUnseen)))
  if (next === undefined && leaving.length === 0) return ships
  return [...ships.filter((name) => !leaving.includes(name)), ...(next === undefined ? [] : [next])]
}

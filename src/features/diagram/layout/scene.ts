// What is on the chart and where: machines, programs, pods and Services with their boxes. One scene for the cards, for
// the canvas, and for moving about with the keyboard. Pure.
import type { ObjectView, ServiceView } from '../../../../workers/contract.ts'
import { cargoOf, stowCargo } from './groups.ts'
import type { End } from './layout.ts'
import { centre, inner, type Layout, move, type PlacedMachine, type Point, type Rect, rect } from './layout.ts'
import { placeIn, stow } from './pod-grid.ts'

/** What the scene is made from: the parts of the mirror that say what is where. */
export type SceneSource = {
  readonly holds: ReadonlyMap<string, readonly string[]>
  readonly holdOf: ReadonlyMap<string, string>
  readonly byPlural: ReadonlyMap<string, readonly string[]>
  readonly objects: ReadonlyMap<string, Pick<ObjectView, 'name' | 'namespace' | 'root' | 'service' | 'node'>>
}

/** A thing that can be selected; `key` as in `targetKey`. */
export type Thing = { readonly key: string; readonly box: Rect }

/** How many Services are drawn, in one column or two; the others are counted. */
export const servicesShown = 8
const quayRows = 4
/** So many Services of one pod are tied to it. */
const mostServices = 3

/** The box of a pod, wherever it lies; undefined when it is not on the chart. */
export function podBox(layout: Layout, source: SceneSource, uid: string): Rect | undefined {
  const hold = source.holdOf.get(uid)
  const lying = hold === undefined ? undefined : lyingIn(layout, source, hold)
  const box = lying?.boxes[lying.uids.indexOf(uid)]
  return lying && box && move(box, lying.area)
}

/** What lies in a hold ('' is the anchorage), in order, with the boxes from its corner. */
function lyingIn(layout: Layout, source: SceneSource, hold: string) {
  const area = hold === '' ? inner(layout.anchorage) : layout.machines.get(hold)?.hold
  if (!area) return undefined
  const cargo = cargoOf(source, layout.grouping, source.holds.get(hold) ?? [])
  return { area, uids: cargo.uids, boxes: stowCargo(area, cargo).boxes }
}

/** Where a pod waited that was bound since. */
export function waitingBox(layout: Layout, place: number): Rect {
  const area = inner(layout.anchorage)
  return move(placeIn(area, stow(area, place + 1), place), area)
}

/** The box of a Service on the quay; those that are not shown are where the last one is. */
export function serviceBox(layout: Layout, index: number, count: number): Rect {
  const area = inner(layout.services)
  const shown = Math.min(index, servicesShown - 1)
  const isOneColumn = count <= quayRows
  const width = isOneColumn ? area.width : (area.width - 4) / 2
  const column = isOneColumn ? 0 : Math.floor(shown / quayRows)
  return rect(area.x + column * (width + 4), area.y + (shown % quayRows) * 22, width, 20)
}

/** The Services that a thing is about: itself, or those that lead to it. */
export function servicesOf(source: SceneSource, uid: string): readonly string[] {
  if (uid === '') return []
  if (source.objects.get(uid)?.service) return [uid]
  const leadsThere = (service: ServiceView | undefined) =>
    service?.endpoints.includes(uid) || service?.unready.includes(uid)
  const services = source.byPlural.get('services') ?? []
  return services.filter((each) => leadsThere(source.objects.get(each)?.service)).slice(0, mostServices)
}

/** The end of a wire, by the ids that messages use: `worker-1/kubelet`, or `pod:` and a uid. */
export function endOf(layout: Layout, source: SceneSource, id: string): End | undefined {
  if (id.startsWith('pod:')) {
    const uid = id.slice(4)
    const machine = layout.machines.get(source.holdOf.get(uid) ?? '')
    const box = podBox(layout, source, uid)
    return machine && box ? { machine, name: id, box } : undefined
  }
  const slash = id.indexOf('/')
  const machine = layout.machines.get(slash < 0 ? id : id.slice(0, slash))
  if (!machine) return undefined
  const name = slash < 0 ? '' : id.slice(slash + 1)
  return { machine, name, box: machine.cards[name] ?? machine.hold }
}

/** Everything that can be selected, with where it is. */
export function thingsOf(layout: Layout, source: SceneSource): readonly Thing[] {
  const things: Thing[] = []
  for (const machine of layout.machines.values()) {
    // Visitors have no machine that anybody sees.
    if (machine.role !== 'visitors') things.push({ key: `machine:${machine.name}`, box: nameplate(machine) })
    for (const [name, box] of Object.entries(machine.cards))
      things.push({ key: `component:${machine.name}/${name}`, box })
  }
  for (const hold of source.holds.keys()) {
    const lying = lyingIn(layout, source, hold)
    for (const [index, uid] of (lying?.uids ?? []).entries()) {
      const box = lying?.boxes[index]
      if (uid !== '' && box) things.push({ key: `object:${uid}`, box: move(box, lying.area) })
    }
  }
  const services = source.byPlural.get('services') ?? []
  for (const [index, uid] of services.slice(0, servicesShown).entries())
    things.push({ key: `object:${uid}`, box: serviceBox(layout, index, services.length) })
  return things
}

/** Where a machine's name stands: what is selected when the machine is. */
export function nameplate(machine: PlacedMachine): Rect {
  switch (machine.role) {
    case 'worker':
      return rect(machine.x + 14, machine.y + 153, 138, 52)
    case 'control-plane':
      return rect(machine.x + 16, machine.y + 8, 220, 28)
    case 'laptop':
    case 'registry':
    case 'cloud':
    case 'load-balancer':
    case 'etcd':
    case 'visitors':
      return rect(machine.x + 14, machine.y + 6, machine.width - 28, 22)
  }
}

export type Direction = 'left' | 'right' | 'up' | 'down'

/** The nearest thing in a direction: what lies ahead counts, what lies aside counts double. */
export function neighbour(things: readonly Thing[], from: string, direction: Direction): Thing | undefined {
  const start = things.find((thing) => thing.key === from)
  if (!start) return things[0]
  const here = centre(start.box)
  let best: Thing | undefined
  let bestCost = Infinity
  for (const thing of things) {
    if (thing === start) continue
    const cost = costOf(here, centre(thing.box), direction)
    if (cost < bestCost) {
      bestCost = cost
      best = thing
    }
  }
  return best
}

function costOf(from: Point, to: Point, direction: Direction): number {
  const isAcross = direction === 'left' || direction === 'right'
  const sign = direction === 'right' || direction === 'down' ? 1 : -1
  const ahead = (isAcross ? to.x - from.x : to.y - from.y) * sign
  const aside = Math.abs(isAcross ? to.y - from.y : to.x - from.x)
  return ahead <= 1 ? Infinity : ahead + 2 * aside
}

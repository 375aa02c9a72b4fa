// How a Service is tied to its endpoints: a band from the quay to each machine, and from there to its pods. Pure geometry.
import type { ServiceView } from '../../../../workers/contract.ts'
import { centre, type Layout, type PlacedMachine, type Point, type Rect } from './layout.ts'
import { podBox, type SceneSource, serviceBox } from './scene.ts'
import { toWay } from './wires.ts'
import { rowStep } from './worker-grid.ts'

export type Tie = { readonly uid: string; readonly box: Rect; readonly isReady: boolean }
export type Line = readonly Point[]
export type Band = { readonly ready: readonly Line[]; readonly unready: readonly Line[] }

/** More pods than these are not tied one by one: the band ends at their machines. */
const mostTied = 300
/** How far above a row of ships the bands cross over: below the wires. */
const laneAbove = 17
const bandStep = 5

/** The pods behind a Service that are on the chart. */
export function tiesOf(layout: Layout, source: SceneSource, service: ServiceView): readonly Tie[] {
  const tie = (isReady: boolean) => (uid: string) => {
    const box = podBox(layout, source, uid)
    return box ? [{ uid, box, isReady }] : []
  }
  if (service.endpoints.length + service.unready.length > mostTied) return []
  return [...service.endpoints.flatMap(tie(true)), ...service.unready.flatMap(tie(false))]
}

/** The lines of a Service's band. `order`: the how-manieth band it is, so that several lie beside each other. */
export function bandOf(layout: Layout, source: SceneSource, uid: string, order: number): Band {
  const service = source.objects.get(uid)?.service
  if (!service) return { ready: [], unready: [] }
  const services = source.byPlural.get('services') ?? []
  const start = serviceBox(layout, services.indexOf(uid), services.length)
  const ties = tiesOf(layout, source, service)
  const toMachines = (uids: readonly string[]) =>
    machinesOf(layout, source, uids).map((machine) => toMachine(layout, start, machine, order))
  const toPods = (isReady: boolean) =>
    ties.flatMap((tie) => {
      const machine = tie.isReady === isReady && layout.machines.get(source.holdOf.get(tie.uid) ?? '')
      return machine ? [toPod(machine, tie.box)] : []
    })
  return {
    ready: [...toMachines(service.endpoints), ...toPods(true)],
    unready: [...toMachines(service.unready), ...toPods(false)],
  }
}

function machinesOf(layout: Layout, source: SceneSource, uids: readonly string[]): readonly PlacedMachine[] {
  const names = new Set(uids.map((uid) => source.holdOf.get(uid) ?? ''))
  return [...names].flatMap((name) => layout.machines.get(name) ?? [])
}

/** Out of the quay, down to the lane of the machine's row, and to the corner of its hold. */
function toMachine(layout: Layout, start: Rect, machine: PlacedMachine, order: number): Line {
  const { services, fleetTop } = layout
  const isWide = layout.variant === 'wide'
  const from = { x: isWide ? start.x : start.x + start.width, y: centre(start).y }
  const side = isWide ? services.x - 11 - order * bandStep : services.x + services.width + 5 - order
  const end = { x: machine.hold.x - 1.5, y: headerOf(machine) }
  if (machine.role !== 'worker') return toWay([from, { x: side, y: from.y }, { x: side, y: end.y }, end]).points
  const lane = (row: number) => fleetTop + row * rowStep - laneAbove + order * bandStep
  const shaft = machine.x - 21
  const down =
    machine.row > 0 && isWide
      ? [
          { x: shaft, y: lane(0) },
          { x: shaft, y: lane(machine.row) },
        ]
      : []
  const first = lane(isWide ? 0 : machine.row)
  const bends = [from, { x: side, y: from.y }, { x: side, y: first }, ...down]
  return toWay([...bends, { x: end.x, y: lane(machine.row) }, end]).points
}

/** Along the hold and then between the pods to one of them. */
function toPod(machine: PlacedMachine, box: Rect): Line {
  const gutter = box.x - 1.5
  const header = headerOf(machine)
  return [
    { x: machine.hold.x - 1.5, y: header },
    { x: gutter, y: header },
    { x: gutter, y: centre(box).y },
  ]
}

/** Over the hold of a ship, below that of a machine ashore. */
function headerOf({ role, hold }: PlacedMachine): number {
  return role === 'worker' ? hold.y - 8 : hold.y + hold.height + 6
}

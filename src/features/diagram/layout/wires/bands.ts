// Routes the band from a Service to its endpoints.
import type { ServiceView } from '#workers/contract/views.ts'
import { bottom, center, type Point, type Rect } from '../geometry.ts'
import type { Layout, PlacedMachine, SceneSource } from '../model.ts'
import { endOf, objectRows, podBox } from '../scene.ts'
import { toWirePath } from './wire-path.ts'

export type Endpoint = { readonly uid: string; readonly box: Rect; readonly isReady: boolean }
export type Line = readonly Point[]
export type Band = { readonly ready: readonly Line[]; readonly unready: readonly Line[] }

/** Above this count, pods are not linked individually and the band ends at their machines. */
const maxTied = 300
/** Bands run this far below the wires of a bus. */
const laneOffset = 8
const bandStep = 3
const minOpenHeight = 15

/** The pods behind a Service that are on the diagram. */
export function endpointsOf(layout: Layout, source: SceneSource, service: ServiceView): readonly Endpoint[] {
  const endpoint = (isReady: boolean) => (uid: string) => {
    const box = podBox(layout, source, uid)
    return box ? [{ uid, box, isReady }] : []
  }
  if (service.endpoints.length + service.unready.length > maxTied) return []
  return [...service.endpoints.flatMap(endpoint(true)), ...service.unready.flatMap(endpoint(false))]
}

/** The lines of a Service's band. `order` offsets it from the bands of other Services. */
export function bandOf(
  layout: Layout,
  source: SceneSource,
  uid: string,
  order: number,
  focus: readonly string[] = [],
): Band {
  const service = source.objects.get(uid)?.service
  const start = objectRows(layout, source, focus).get(uid)
  if (!service || !start) return { ready: [], unready: [] }
  const endpoints = endpointsOf(layout, source, service)
  const linesTo = (uids: readonly string[], isReady: boolean): Line[] =>
    endpoints.length === 0
      ? machinesOf(layout, source, uids).map((machine) =>
          lineTo(layout, start, machine, order, { x: machine.podArea.x - 1.5, y: bottom(machine.podArea) }),
        )
      : endpoints.flatMap(({ uid: pod, box, isReady: own }) => {
          const end = own === isReady && endOf(layout, source, `pod:${pod}`)
          if (!end) return []
          // Otherwise it passes between the tiles.
          const isFromAbove =
            end.machine.role === 'worker' &&
            !layout.objects?.isBelow &&
            end.bypassX === undefined &&
            box.height >= minOpenHeight
          const { x, y } = center(box)
          return [lineTo(layout, start, end.machine, order, isFromAbove ? { x, y: box.y } : { x: box.x - 1.5, y })]
        })
  return { ready: linesTo(service.endpoints, true), unready: linesTo(service.unready, false) }
}

function machinesOf(layout: Layout, source: SceneSource, uids: readonly string[]): readonly PlacedMachine[] {
  const names = new Set(uids.map((uid) => source.holdOf.get(uid) ?? ''))
  return [...names].flatMap((name) => layout.machines.get(name) ?? [])
}

/** Along the edge of the objects' card and the machine's bus. Every line starts at the Service, so that their dots coincide. */
function lineTo(layout: Layout, start: Rect, machine: PlacedMachine, order: number, end: Point): Line {
  const { objects, scale } = layout
  const { y } = center(start)
  const offset = (6 + order * bandStep) * scale
  const x = (objects?.x ?? 0) - offset
  const laneY =
    (objects?.isBelow && machine.role === 'worker' ? bottom(machine) + 3 : machine.busY + laneOffset) + order * bandStep
  return toWirePath([center(start), { x, y }, { x, y: laneY }, { x: end.x, y: laneY }, end]).points
}

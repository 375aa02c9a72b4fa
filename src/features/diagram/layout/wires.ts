// The ways that messages take between two things on the chart: out of a card, along a bus above the row of ships, and
// into the other card. Pure geometry.

import { centre, type End, type Layout, type PlacedMachine, type Point, type Rect } from './layout.ts'
import { asideLane, insideStation, isAside } from './station-wires.ts'
import { rowStep } from './worker-grid.ts'

/** A way with rounded corners, as points close enough together to move along. */
export type Way = {
  readonly points: readonly Point[]
  /** Distance of each point from the start. */
  readonly distances: readonly number[]
  readonly length: number
}

type Lane = 'kubelet' | 'kube-proxy' | 'containerd' | 'packet'

/** How far above the ships each kind of traffic crosses over. */
const laneAbove: Readonly<Record<Lane, number>> = { kubelet: 46, 'kube-proxy': 55, containerd: 37, packet: 28 }
const cornerRadius = 11

export function wayBetween(layout: Layout, from: End, to: End): Way {
  return toWay(corners(layout, from, to))
}

/** The point at a fraction of the way. */
export function pointAt(way: Way, fraction: number): Point {
  const first = way.points[0] ?? { x: 0, y: 0 }
  if (fraction <= 0) return first
  const wanted = Math.min(1, fraction) * way.length
  let low = 0
  let high = way.distances.length - 1
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if ((way.distances[middle] ?? 0) <= wanted) low = middle
    else high = middle
  }
  const [a, b] = [way.points[low] ?? first, way.points[high] ?? first]
  const [start, end] = [way.distances[low] ?? 0, way.distances[high] ?? 0]
  const part = end > start ? (wanted - start) / (end - start) : 0
  return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part }
}

export function toWay(bends: readonly Point[]): Way {
  const points = rounded(bends)
  const distances = [0]
  for (let i = 1; i < points.length; i++) {
    const [a, b] = [points[i - 1], points[i]]
    distances.push((distances[i - 1] ?? 0) + (a && b ? Math.hypot(b.x - a.x, b.y - a.y) : 0))
  }
  return { points, distances, length: distances.at(-1) ?? 0 }
}

function corners(layout: Layout, from: End, to: End): readonly Point[] {
  if (from.machine.name === to.machine.name) return insideMachine(layout, from, to)
  if (from.name === 'etcd' && to.name === 'etcd') return betweenMembers(layout, from, to)
  if (isApiServer(from) && to.machine.role === 'etcd') return toMember(layout, from, to)
  if (isApiServer(to) && from.machine.role === 'etcd') return [...toMember(layout, to, from)].reverse()
  if (to.machine.role === 'cloud' && isOfCloud(from)) return toCloud(layout, from, to)
  if (from.machine.role === 'cloud' && isOfCloud(to)) return [...toCloud(layout, to, from)].reverse()
  const lane = laneOf(from, to)
  const start = toBus(layout, from, lane)
  const end = toBus(layout, to, lane)
  if (isOnTop(from) && isOnTop(to)) return onTop(layout, from, to)
  const deeper = end.row >= start.row ? to.machine : from.machine
  const between: Point[] = []
  if (start.row !== end.row) {
    const shaft = shaftX(deeper)
    between.push({ x: shaft, y: busY(layout, start.row, lane) }, { x: shaft, y: busY(layout, end.row, lane) })
  }
  return [...start.points, ...between, ...[...end.points].reverse()]
}

type Stub = { readonly points: readonly Point[]; readonly row: number }

/** From an end to the bus of its row. */
function toBus(layout: Layout, end: End, lane: Lane): Stub {
  const { machine, box, name } = end
  const row = Math.max(0, machine.row)
  const y = busY(layout, row, lane)
  const middle = centre(box)
  switch (machine.role) {
    case 'worker': {
      if (name === 'kubelet')
        return {
          row,
          points: [
            { x: middle.x, y: box.y },
            { x: middle.x, y },
          ],
        }
      if (name in machine.cards) {
        const x = machine.x + (name === 'containerd' ? 9 : 2)
        return {
          row,
          points: [
            { x: box.x, y: middle.y },
            { x, y: middle.y },
            { x, y },
          ],
        }
      }
      return {
        row,
        points: [
          { x: middle.x, y: box.y },
          { x: middle.x, y },
        ],
      }
    }
    case 'control-plane': {
      const x = trunkX(layout, machine, name)
      if (layout.variant === 'narrow')
        return {
          row: 0,
          points: [
            { x: box.x, y: middle.y },
            { x, y: middle.y },
            { x, y },
          ],
        }
      if (name === 'kube-apiserver')
        return {
          row: 0,
          points: [
            { x, y: box.y + box.height },
            { x, y },
          ],
        }
      if (isAside(end)) {
        const aside = asideLane(machine)
        return {
          row: 0,
          points: [
            { x: box.x, y: middle.y },
            { x: aside, y: middle.y },
            { x: aside, y },
          ],
        }
      }
      return {
        row: 0,
        points: [
          { x: middle.x, y: box.y + box.height },
          { x: middle.x, y },
        ],
      }
    }
    case 'laptop':
    case 'registry':
    case 'cloud':
    case 'load-balancer':
    case 'visitors':
    case 'etcd': {
      return sideStep(layout, machine, middle, y)
    }
  }
}

/** Down beside what lies below: the anchorage, the Services' quay. */
function sideStep(layout: Layout, machine: PlacedMachine, middle: Point, y: number): Stub {
  const isLaptop = machine.role === 'laptop'
  const isOutside = layout.variant === 'narrow'
  const isLeft = isLaptop === isOutside
  const out = isLeft ? machine.x : machine.x + machine.width
  const x = out + (isLeft ? -1 : 1) * (isOutside ? 6 : 22)
  return {
    row: 0,
    points: [
      { x: out, y: middle.y },
      { x, y: middle.y },
      { x, y },
    ],
  }
}

function trunkX(layout: Layout, machine: PlacedMachine, name: string): number {
  if (layout.variant === 'narrow') return machine.x + (name === 'kube-apiserver' ? -10 : 7)
  return machine.x + 353
}

function onTop(layout: Layout, from: End, to: End): readonly Point[] {
  const [a, b] = [centre(from.box), centre(to.box)]
  if (layout.variant === 'narrow') {
    const [top, low] = a.y < b.y ? [from, to] : [to, from]
    const x = low.machine.x - 5
    const points = [
      { x: top.box.x, y: centre(top.box).y },
      { x, y: centre(top.box).y },
      { x, y: centre(low.box).y },
      { x: low.box.x, y: centre(low.box).y },
    ]
    return top === from ? points : points.reverse()
  }
  // kubectl, the load balancer and the API servers: into the gap between the machines, then straight in.
  const [left, right] = a.x < b.x ? [from, to] : [to, from]
  const isOneColumn = left.machine.x === right.machine.x
  const gapX = left.machine.x + left.machine.width + 22
  const points = [
    { x: left.machine.x + left.machine.width, y: centre(left.box).y },
    { x: gapX, y: centre(left.box).y },
    { x: gapX, y: centre(right.box).y + 14 },
    { x: isOneColumn ? right.machine.x + right.machine.width : right.box.x, y: centre(right.box).y + 14 },
  ]
  return left === from ? points : points.reverse()
}

/** Members of etcd talk all the time: beside the machines, so that nothing is hidden by it. */
function betweenMembers(layout: Layout, from: End, to: End): readonly Point[] {
  const { machine } = from
  if (machine.role === 'etcd') {
    const x = machine.x - 9
    return [
      { x: from.box.x, y: centre(from.box).y },
      { x, y: centre(from.box).y },
      { x, y: centre(to.box).y },
      { x: to.box.x, y: centre(to.box).y },
    ]
  }
  const lane = layout.variant === 'narrow' ? machine.x + machine.width - 7 : machine.x - 10
  const out = ({ box }: End) => {
    const x = layout.variant === 'narrow' ? box.x + box.width - 24 : box.x + 24
    return [
      { x, y: box.y + box.height },
      { x, y: box.y + box.height + 10 },
      { x: lane, y: box.y + box.height + 10 },
    ]
  }
  return [...out(from), ...out(to).reverse()]
}

/** From an API server to a member of etcd on a machine of its own: through the gap between them. */
function toMember(layout: Layout, from: End, to: End): readonly Point[] {
  const x = from.machine.x + from.machine.width + 10
  const y = centre(from.box).y + 14
  return [
    { x: from.box.x + from.box.width, y },
    { x, y },
    { x, y: centre(to.box).y + 12 },
    { x: layout.variant === 'narrow' ? to.box.x + to.box.width : to.box.x, y: centre(to.box).y + 12 },
  ]
}

/** Those who deal with the provider: its controllers, and people who come through its load balancers. */
function isOfCloud({ machine, name }: End): boolean {
  return machine.role === 'visitors' || name === 'cloud-controller-manager'
}

/** Up through the gap beside the control plane. */
function toCloud(layout: Layout, from: End, to: End): readonly Point[] {
  const isVisitor = from.machine.role === 'visitors'
  const start = { x: isVisitor ? from.box.x : from.box.x + from.box.width, y: centre(from.box).y }
  const x = isVisitor ? to.machine.x - 8 : from.machine.x + from.machine.width + (layout.variant === 'narrow' ? 5 : 16)
  const end = { x: layout.variant === 'narrow' && !isVisitor ? to.box.x + to.box.width : to.box.x, y: centre(to.box).y }
  return [start, { x, y: start.y }, { x, y: end.y }, end]
}

/** Between two things on one machine. */
function insideMachine(layout: Layout, from: End, to: End): readonly Point[] {
  if (from.machine.role === 'control-plane') return insideStation(layout, from, to)
  if (from.name in from.machine.cards && to.name in to.machine.cards) {
    const [a, b] = [from.box, to.box]
    const x = a.x + a.width + 8
    return [
      { x: a.x + a.width, y: centre(a).y },
      { x, y: centre(a).y },
      { x, y: centre(b).y },
      { x: b.x + b.width, y: centre(b).y },
    ]
  }
  if (from.name in from.machine.cards) return intoHold(from.box, to.box)
  if (to.name in to.machine.cards) return [...intoHold(to.box, from.box)].reverse()
  return [centre(from.box), centre(to.box)]
}

/** From a card on the bridge into the hold beside it. */
function intoHold(card: Rect, pod: Rect): readonly Point[] {
  const x = card.x + card.width
  const { y } = centre(card)
  return [{ x, y }, { x: x + 8, y }, centre(pod)]
}

function isOnTop(end: End): boolean {
  const { role } = end.machine
  return role === 'laptop' || role === 'load-balancer' || isApiServer(end)
}

function isApiServer({ machine, name }: End): boolean {
  return machine.role === 'control-plane' && name === 'kube-apiserver'
}

function laneOf(from: End, to: End): Lane {
  for (const { name } of [from, to])
    if (name === 'kubelet' || name === 'kube-proxy' || name === 'containerd') return name
  return 'packet'
}

function busY(layout: Layout, row: number, lane: Lane): number {
  return layout.fleetTop + row * rowStep - laneAbove[lane]
}

/** The vertical channel left of a column of ships. */
function shaftX(machine: PlacedMachine): number {
  return machine.x - 14
}

function rounded(bends: readonly Point[]): readonly Point[] {
  const points: Point[] = []
  for (let i = 0; i < bends.length; i++) {
    const [before, bend, after] = [bends[i - 1], bends[i], bends[i + 1]]
    if (!bend) continue
    if (!before || !after) {
      points.push(bend)
      continue
    }
    const [inLength, outLength] = [distance(before, bend), distance(bend, after)]
    const radius = Math.min(cornerRadius, inLength / 2, outLength / 2)
    if (radius < 0.5) continue
    const a = towards(bend, before, radius / inLength)
    const b = towards(bend, after, radius / outLength)
    for (const t of [0, 0.25, 0.5, 0.75, 1]) points.push(quadratic(a, bend, b, t))
  }
  return points
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

function towards(from: Point, to: Point, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part }
}

function quadratic(a: Point, control: Point, b: Point, t: number): Point {
  const u = 1 - t
  return {
    x: u * u * a.x + 2 * u * t * control.x + t * t * b.x,
    y: u * u * a.y + 2 * u * t * control.y + t * t * b.y,
  }
}

// The ways between the programs of one control-plane machine. Pure geometry.
import { centre, type End, type Layout, type PlacedMachine, type Point, type Rect } from './layout.ts'

export function insideStation(layout: Layout, from: End, to: End): readonly Point[] {
  if (isAside(from) || isAside(to)) return isAside(from) ? fromAside(from, to) : [...fromAside(to, from)].reverse()
  if (to.name === 'kube-apiserver') return toApiServer(layout, from, to.box)
  if (from.name === 'kube-apiserver') return [...toApiServer(layout, to, from.box)].reverse()
  const up = layout.variant === 'wide' ? upwards : alongside
  if (isBelow(from, to)) return up(from, to)
  if (isBelow(to, from)) return [...up(to, from)].reverse()
  const [a, b] = [from.box, to.box]
  const isOverPods = !(from.name in from.machine.cards && to.name in to.machine.cards)
  if (!isOverPods && a.y !== b.y) return [centre(a), centre(b)]
  // Below the cards of the lowest row, and below the pods beside them.
  const { y: top, height } = from.machine
  const y = isOverPods ? top + height - 8 : a.y + a.height + 7
  return [
    { x: centre(a).x, y: a.y + a.height },
    { x: centre(a).x, y },
    { x: centre(b).x, y },
    { x: centre(b).x, y: b.y + b.height },
  ]
}

/** From the lowest row of a control-plane machine to the highest, past the API server in between. */
function upwards(from: End, to: End): readonly Point[] {
  const [start, end] = [centre(from.box).x, centre(to.box).x]
  const foot = to.box.y + to.box.height
  if (start > to.box.x + 12 && start < to.box.x + to.box.width - 12 && to.name === 'kube-scheduler')
    return [
      { x: start, y: from.box.y },
      { x: start, y: foot },
    ]
  const hub = from.machine.cards['kube-apiserver'] ?? from.box
  const lane = end < centre(hub).x ? hub.x - 12 : hub.x + hub.width + 12
  return [
    { x: start, y: from.box.y },
    { x: start, y: from.box.y - 12 },
    { x: lane, y: from.box.y - 12 },
    { x: lane, y: foot + 20 },
    { x: end, y: foot + 20 },
    { x: end, y: foot },
  ]
}

/** The same on a phone: along the left or the right edge of the machine. */
function alongside(from: End, to: End): readonly Point[] {
  const { machine, box } = from
  const isLeft = centre(to.box).x < machine.x + machine.width / 2
  const lane = isLeft ? machine.x + 7 : machine.x + machine.width - 7
  const { y } = centre(to.box)
  const above = box.y - 8
  return [
    { x: centre(box).x, y: box.y },
    { x: centre(box).x, y: above },
    { x: lane, y: above },
    { x: lane, y },
    { x: isLeft ? to.box.x : to.box.x + to.box.width, y },
  ]
}

function isBelow(a: End, b: End): boolean {
  const hub = a.machine.cards['kube-apiserver']
  return hub !== undefined && a.name in a.machine.cards && a.box.y > hub.y && b.box.y < hub.y
}

function toApiServer(layout: Layout, end: End, hub: Rect): readonly Point[] {
  const { box, name } = end
  const middle = centre(box)
  if (layout.variant === 'narrow') {
    const isAbove = box.y < hub.y
    return [
      { x: middle.x, y: isAbove ? box.y + box.height : box.y },
      { x: middle.x, y: isAbove ? hub.y : hub.y + hub.height },
    ]
  }
  switch (name) {
    case 'etcd':
      return [
        { x: middle.x, y: box.y + box.height },
        { x: middle.x, y: hub.y },
      ]
    case 'kube-scheduler':
      return [
        { x: middle.x, y: box.y + box.height },
        { x: middle.x, y: hub.y + 20 },
        { x: hub.x, y: hub.y + 20 },
      ]
    case 'cloud-controller-manager':
      return [
        { x: box.x, y: middle.y },
        { x: hub.x + hub.width, y: middle.y },
      ]
    case 'kube-controller-manager': {
      // From above, where the cloud's stands beside the API server.
      if ('cloud-controller-manager' in end.machine.cards) {
        const [from, to] = [box.x + 26, hub.x + hub.width - 26]
        const y = (box.y + box.height + hub.y) / 2
        return [
          { x: from, y: box.y + box.height },
          { x: from, y },
          { x: to, y },
          { x: to, y: hub.y },
        ]
      }
      return [
        { x: middle.x, y: box.y + box.height },
        { x: middle.x, y: hub.y + 34 },
        { x: hub.x + hub.width, y: hub.y + 34 },
      ]
    }
    default: {
      const x = Math.max(hub.x + 20, Math.min(middle.x, hub.x + hub.width - 20))
      const y = (box.y + hub.y + hub.height) / 2
      return [
        { x: middle.x, y: box.y },
        { x: middle.x, y },
        { x, y },
        { x, y: hub.y + hub.height },
      ]
    }
  }
}

/** Whether it lies beside what runs the cluster, as on a broad machine. */
export function isAside({ machine, box }: { readonly machine: PlacedMachine; readonly box: Rect }): boolean {
  return box.x >= asideX(machine)
}

/** Where the lane is between what runs the cluster and what makes the machine a node. */
export function asideLane(machine: PlacedMachine): number {
  return asideX(machine) + 10
}

function asideX({ cards }: PlacedMachine): number {
  const manager = cards['kube-controller-manager']
  return manager ? manager.x + manager.width : Number.POSITIVE_INFINITY
}

function fromAside(from: End, to: End): readonly Point[] {
  const { machine, box } = from
  const [start, end] = [centre(box), centre(to.box)]
  const lane = asideLane(machine)
  if (isAside(to)) {
    const isBridge = from.name in machine.cards && to.name in machine.cards
    return isBridge
      ? [
          { x: box.x, y: start.y },
          { x: lane, y: start.y },
          { x: lane, y: end.y },
          { x: to.box.x, y: end.y },
        ]
      : [start, end]
  }
  // Into the API server from the side, into the others from below.
  const hubY = to.box.y + to.box.height - 14
  const belowY = to.box.y + to.box.height + 12
  const last =
    to.name === 'kube-apiserver'
      ? [
          { x: lane, y: hubY },
          { x: to.box.x + to.box.width, y: hubY },
        ]
      : [
          { x: lane, y: belowY },
          { x: end.x, y: belowY },
          { x: end.x, y: to.box.y + to.box.height },
        ]
  return [{ x: box.x, y: start.y }, { x: lane, y: start.y }, ...last]
}

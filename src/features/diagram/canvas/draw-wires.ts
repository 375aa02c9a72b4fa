// The wires between programs, calm and thin.

import type { Layout, PlacedMachine } from '../layout/layout.ts'
import { endOf, type SceneSource } from '../layout/scene.ts'
import { type Way, wayBetween } from '../layout/wires.ts'
import type { Palette } from './palette.ts'

const controlPlanePrograms = ['etcd', 'kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager']

/** Who speaks with whom as a matter of course. */
export function standingWires(
  layout: Layout,
  wired: Iterable<PlacedMachine> = layout.machines.values(),
): readonly (readonly [string, string])[] {
  const wires: (readonly [string, string])[] = []
  const machines = [...layout.machines.values()]
  const registries = machines.filter(({ role }) => role === 'registry')
  const hub = machines.find((machine) => machine.role === 'control-plane')
  if (!hub) return wires
  const door = machines.find((machine) => machine.role === 'load-balancer')
  const shared = door ? `${door.name}/haproxy` : `${hub.name}/kube-apiserver`
  for (const machine of wired) {
    const { name, role } = machine
    // What runs beside an API server speaks to that one.
    const apiServer = role === 'control-plane' ? `${name}/kube-apiserver` : shared
    if (door && role === 'control-plane') wires.push([shared, apiServer])
    if (machine.role === 'laptop') wires.push([`${name}/kubectl`, apiServer])
    if (machine.role === 'etcd')
      for (const other of machines)
        if (other.role === 'control-plane') wires.push([`${other.name}/kube-apiserver`, `${name}/etcd`])
    if (machine.role === 'control-plane')
      for (const program of controlPlanePrograms)
        if (program in machine.cards) wires.push([`${name}/${program}`, `${name}/kube-apiserver`])
    if (machine.role === 'cloud') wires.push([`${hub.name}/cloud-controller-manager`, `${name}/cloud`])
    if (machine.role === 'worker' || machine.role === 'control-plane') {
      wires.push(
        [`${name}/kubelet`, apiServer],
        [`${name}/kube-proxy`, apiServer],
        [`${name}/kubelet`, `${name}/containerd`],
      )
      for (const registry of registries) wires.push([`${name}/containerd`, `${registry.name}/registry`])
    }
  }
  return wires
}

const nowhere: SceneSource = { holds: new Map(), holdOf: new Map(), byPlural: new Map(), objects: new Map() }

/** The standing wires of these machines as one path. */
export function wiresPath(layout: Layout, machines: Iterable<PlacedMachine>): Path2D {
  const path = new Path2D()
  for (const [from, to] of standingWires(layout, machines)) {
    const [a, b] = [endOf(layout, nowhere, from), endOf(layout, nowhere, to)]
    if (a && b) addWay(path, wayBetween(layout, a, b))
  }
  return path
}

function addWay(path: Path2D, way: Way): void {
  for (const [index, point] of way.points.entries())
    if (index === 0) path.moveTo(point.x, point.y)
    else path.lineTo(point.x, point.y)
}

export function drawWires(context: CanvasRenderingContext2D, wires: Path2D, zoom: number, palette: Palette): void {
  context.strokeStyle = palette.wire
  context.lineWidth = Math.max(1.3, 0.8 / zoom)
  context.lineJoin = 'round'
  context.stroke(wires)
}

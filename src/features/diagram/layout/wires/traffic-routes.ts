// The ways of requests. They run below the nodes, rise through a node's rules, and reach a pod from the side.
import { bottom, center, move, type Point, type Rect, right } from '../geometry.ts'
import type { End, PlacedMachine } from '../model.ts'

export function isScreened(pod: Rect, others: readonly Rect[]): boolean {
  return others.some(({ x, y }) => y === pod.y && x > pod.x)
}

/** From a node's rules to one of its pods. Behind another pod, it is reached through the gap below their row. */
export function ruleToPod(rule: Point, pod: Rect, isBehind: boolean): readonly Point[] {
  const y = isBehind ? bottom(pod) + 1.5 : pod.height < 30 ? center(pod).y : bottom(pod) - pod.height / 3
  const x = right(pod) - (isBehind ? Math.min(12, pod.width / 2) : pod.height < 30 ? 1 : 5)
  return [rule, { x: rule.x, y }, { x, y }, ...(isBehind ? [{ x, y: y - Math.min(10, pod.height / 2) }] : [])]
}

export function ruleOf(machine: PlacedMachine): Point | undefined {
  const { rule } = machine.parts
  return rule && center(move({ ...rule, width: 0, height: 0 }, machine))
}

/** From the clients, a node or a pod to the point from which it runs vertically to its lane. Undefined for other machines. */
export function trafficExit({ machine, name, box, isScreened: isBehind = false }: End): readonly Point[] | undefined {
  if (machine.role === 'visitors') return [{ x: right(box), y: machine.lane.y }]
  const rule = ruleOf(machine)
  return rule && (name.startsWith('pod:') ? ruleToPod(rule, box, isBehind).toReversed() : [rule])
}

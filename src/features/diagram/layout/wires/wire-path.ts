// Polylines with rounded corners that messages move along.
import type { Point } from '../geometry.ts'

export type WirePath = {
  /** The corners, before they are rounded. */
  readonly bends: readonly Point[]
  readonly points: readonly Point[]
  /** Distance of each point from the start. */
  readonly distances: readonly number[]
  readonly length: number
}

const cornerRadius = 11

/** The point at a fraction of the path. */
export function pointAt(path: WirePath, fraction: number): Point {
  const first = path.points[0] ?? { x: 0, y: 0 }
  if (fraction <= 0) return first
  const wanted = Math.min(1, fraction) * path.length
  let low = 0
  let high = path.distances.length - 1
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if ((path.distances[middle] ?? 0) <= wanted) low = middle
    else high = middle
  }
  const [a, b] = [path.points[low] ?? first, path.points[high] ?? first]
  const [start, end] = [path.distances[low] ?? 0, path.distances[high] ?? 0]
  const part = end > start ? (wanted - start) / (end - start) : 0
  return { x: a.x + (b.x - a.x) * part, y: a.y + (b.y - a.y) * part }
}

export function toWirePath(route: readonly Point[]): WirePath {
  const bends = route.filter((bend, index) => index === 0 || distance(bend, route[index - 1] ?? bend) > 0.01)
  const points = rounded(bends)
  const distances = [0]
  for (let i = 1; i < points.length; i++) {
    const [a, b] = [points[i - 1], points[i]]
    distances.push((distances[i - 1] ?? 0) + (a && b ? Math.hypot(b.x - a.x, b.y - a.y) : 0))
  }
  return { bends, points, distances, length: distances.at(-1) ?? 0 }
}

export function toSvgPath({ points }: WirePath): string {
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`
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

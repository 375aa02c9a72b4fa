// The typed shapes of messages on a canvas: each kind has a form of its own. Drawn around (0, 0).
import type { MessageShape } from '#workers/contract/views.ts'

export const messageShapes: readonly MessageShape[] = [
  'write',
  'read',
  'answer',
  'watch',
  'cri',
  'packet',
  'raft',
  'refused',
]

/** The name of a token. Every call has one color, so that green is traffic and red a failure. */
export function messageColor(shape: MessageShape): string {
  return shape === 'packet' ? 'traffic' : shape === 'refused' ? 'message-refused' : 'highlight'
}

type Outline = (path: Path2D, r: number) => void

const outlines: Readonly<Record<MessageShape, Outline>> = {
  // A solid square for a write.
  write: (path, r) => path.rect(-r * 0.86, -r * 0.86, r * 1.72, r * 1.72),
  // A ring for a read.
  read: (path, r) => {
    path.arc(0, 0, r, 0, Math.PI * 2)
    path.arc(0, 0, r * 0.48, 0, Math.PI * 2, true)
  },
  // A small dot.
  answer: (path, r) => path.arc(0, 0, r * 0.72, 0, Math.PI * 2),
  // A triangle that points in the direction of travel.
  watch: (path, r) => polygon(path, [r * 1.2, 0, -r * 0.85, r, -r * 0.85, -r]),
  // A hexagon.
  raft: (path, r) => polygon(path, ring(6, r * 1.1)),
  // A plus.
  cri: (path, r) =>
    polygon(
      path,
      [
        -0.36, -1, 0.36, -1, 0.36, -0.36, 1, -0.36, 1, 0.36, 0.36, 0.36, 0.36, 1, -0.36, 1, -0.36, 0.36, -1, 0.36, -1,
        -0.36, -0.36, -0.36,
      ].map((value) => value * r * 1.05),
    ),
  // A large dot, because a diamond is a rule.
  packet: (path, r) => path.arc(0, 0, r * 1.05, 0, Math.PI * 2),
  // A cross.
  refused: (path, r) =>
    polygon(
      path,
      [
        -1, -0.55, -0.55, -1, 0, -0.45, 0.55, -1, 1, -0.55, 0.45, 0, 1, 0.55, 0.55, 1, 0, 0.45, -0.55, 1, -1, 0.55,
        -0.45, 0,
      ].map((value) => value * r),
    ),
}

export function shapePath(shape: MessageShape, radius: number): Path2D {
  const path = new Path2D()
  outlines[shape](path, radius)
  return path
}

function polygon(path: Path2D, coordinates: readonly number[]): void {
  for (let i = 0; i < coordinates.length; i += 2) {
    const [x, y] = [coordinates[i] ?? 0, coordinates[i + 1] ?? 0]
    if (i === 0) path.moveTo(x, y)
    else path.lineTo(x, y)
  }
  path.closePath()
}

function ring(count: number, r: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => [
    Math.cos((i * 2 * Math.PI) / count) * r,
    Math.sin((i * 2 * Math.PI) / count) * r,
  ]).flat()
}

import type { Box, Drawing } from '../drawing.ts'

const tolerance = 0.5

export function overlap(a: Box, b: Box): boolean {
  const across = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const down = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return across > tolerance && down > tolerance
}

/** The texts that overlap another or leave the drawing. */
export function textFaults({ texts, width, height }: Drawing): string[] {
  return texts.flatMap((box, index) => {
    const isInside = box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height
    const covered = texts.slice(index + 1).filter((other) => overlap(box, other))
    return [
      ...(isInside ? [] : [`"${box.text}" leaves the drawing`]),
      ...covered.map((other) => `"${box.text}" overlaps "${other.text}"`),
    ]
  })
}

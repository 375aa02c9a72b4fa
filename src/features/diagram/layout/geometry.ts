export type Point = { readonly x: number; readonly y: number }
export type Size = { readonly width: number; readonly height: number }
export type Rect = Point & Size

export function rect(x: number, y: number, width: number, height: number): Rect {
  return { x, y, width, height }
}

/** Scales a box about the origin, then moves it. With a card as `by`, this converts card coordinates to the diagram's. */
export function move(box: Rect, by: Point & { readonly scale?: number }): Rect {
  const { scale = 1 } = by
  return rect(box.x * scale + by.x, box.y * scale + by.y, box.width * scale, box.height * scale)
}

export function center(box: Rect): Point {
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

export function right(box: Rect): number {
  return box.x + box.width
}

export function bottom(box: Rect): number {
  return box.y + box.height
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

export function contains(box: Rect, { x, y }: Point): boolean {
  return x >= box.x && y >= box.y && x <= right(box) && y <= bottom(box)
}

/** `min` wins if the bounds conflict. */
export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(value, max))
}

export function boxStyle({ x, y, width, height }: Rect): Size & { readonly left: number; readonly top: number } {
  return { left: x, top: y, width, height }
}

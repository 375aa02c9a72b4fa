// Bounds a list of points in time. The newest keep their detail, and the older ones share equal cells, whose width doubles as needed.

/** With a point every 2 seconds, the last 10 to 20 minutes are exact. */
export const maxPoints = 900
const minCellMs = 2000

/**
 * At most two thirds of `limit` remain, and one more point for each of the `edges`, across which nothing is merged. `merge` gets the
 * points of one cell, and the time of the point after them.
 */
export function mergeOld<Point>(
  points: readonly Point[],
  timeOf: (point: Point) => number,
  merge: (cell: readonly Point[], untilMs: number) => Point,
  limit: number = maxPoints,
  edges: readonly number[] = [],
): Point[] {
  const kept = Math.floor(limit / 3)
  const oldCount = points.length - kept
  if (oldCount <= kept) return [...points]
  const timeAt = (index: number): number => timeOf(points[index] as Point)
  let cellMs = minCellMs
  while ((timeAt(oldCount) - timeAt(0)) / cellMs >= kept) cellMs *= 2
  const merged: Point[] = []
  for (let start = 0, end = 1; start < oldCount; end++) {
    const isSameCell = Math.floor(timeAt(end) / cellMs) === Math.floor(timeAt(start) / cellMs)
    if (end < oldCount && isSameCell && !edges.some((atMs) => timeAt(start) < atMs && atMs <= timeAt(end))) continue
    merged.push(merge(points.slice(start, end), timeAt(end)))
    start = end
  }
  return [...merged, ...points.slice(oldCount)]
}

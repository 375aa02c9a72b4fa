// The current pan and zoom. The surface writes it; canvases and cards follow.
import { create } from 'zustand'
import type { Point } from '../layout/geometry.ts'

/** The diagram's origin is x, y px from the pane's corner, and one diagram unit is `zoom` px long. */
export type Viewport = Point & { readonly zoom: number }

export const useViewport = create<Viewport>(() => ({ x: 0, y: 0, zoom: 1 }))

export function viewport(): Viewport {
  return useViewport.getState()
}

export function onViewport(listener: () => void): () => void {
  return useViewport.subscribe(listener)
}

/** Converts px from the pane's corner to diagram coordinates. */
export function toDiagram(point: Point): Point {
  const { x, y, zoom } = viewport()
  return { x: (point.x - x) / zoom, y: (point.y - y) / zoom }
}

export function moveViewport(view: Viewport): void {
  useViewport.setState(view)
}

// A surface positions cards and wires and handles pan and zoom: React Flow in the application, a lighter one in the widget.
import type { ComponentType, ReactNode, Ref } from 'react'
import type { Rect } from '../layout/geometry.ts'
import type { Layout } from '../layout/model.ts'
import type { Viewport } from './viewport.ts'

/** `machine` is set for the cards of nodes, which can be selected as a whole. */
export type Card = { readonly id: string; readonly box: Rect; readonly content: ReactNode; readonly machine?: string }

/** `source` and `target` are card ids. `content` is SVG in diagram coordinates. */
export type Wire = {
  readonly id: string
  readonly source: string
  readonly target: string
  readonly content: ReactNode
}

export type SurfaceHandle = { readonly moveTo: (view: Viewport, durationMs: number) => void }

export type SurfaceProps = {
  readonly layout: Layout
  readonly cards: readonly Card[]
  readonly wires: readonly Wire[]
  readonly handle: Ref<SurfaceHandle>
  readonly onUserMove: () => void
  readonly onPaneClick: () => void
  /** Drawn over the cards, in diagram coordinates. */
  readonly children: ReactNode
}

/** A surface must write every change of its viewport to `useViewport`. */
export type Surface = ComponentType<SurfaceProps>

export function zoomRange({ zoom }: Layout): { readonly min: number; readonly max: number } {
  return { min: zoom / 2, max: Math.max(3, zoom * 2) }
}

import { useEffect, useMemo, useRef } from 'react'
import { useColouring } from '#src/state/preferences.ts'
import type { Layout, PlacedMachine } from '../../layout/model.ts'
import { isLarge } from '../../viewport/detail.ts'
import { onViewport, viewport } from '../../viewport/viewport.ts'
import { beginDrawing, visibleRect } from '../canvas-view.ts'
import { readPalette } from '../palette.ts'
import { drawBackdrop } from './draw-backdrop.ts'
import { drawWires, wiresPath } from './draw-wires.ts'

/** The canvas under the cards: the background, and the wires of a large cluster. */
export function Backdrop({
  layout,
  machines,
}: {
  readonly layout: Layout
  /** The machines whose wires are drawn. */
  readonly machines: readonly PlacedMachine[]
}) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const colouring = useColouring()
  const wires = useMemo(() => wiresPath(layout, isLarge(layout) ? machines : []), [layout, machines])
  const latest = useRef(wires)
  const redraw = useRef<() => void>(() => undefined)
  useEffect(() => {
    latest.current = wires
    redraw.current()
  }, [wires])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the theme changes what the palette reads from the page.
  useEffect(() => {
    const element = canvas.current
    if (!element) return
    // An opaque canvas is cheaper to composite.
    element.getContext('2d', { alpha: false })
    let palette = readPalette(element)
    let frame = 0
    const draw = () => {
      frame = 0
      const view = viewport()
      const context = beginDrawing(element, view)
      if (!context) return
      drawBackdrop(context, layout, visibleRect(element, view), palette)
      drawWires(context, latest.current, view.zoom, palette)
    }
    const soon = () => {
      frame ||= requestAnimationFrame(draw)
    }
    redraw.current = soon
    const stop = onViewport(soon)
    const resized = new ResizeObserver(soon)
    resized.observe(element)
    // The theme's colors are on the page one frame after the attribute has changed.
    const themed = requestAnimationFrame(() => {
      palette = readPalette(element)
      draw()
    })
    return () => {
      stop()
      resized.disconnect()
      cancelAnimationFrame(frame)
      cancelAnimationFrame(themed)
    }
  }, [layout, colouring])
  return <canvas ref={canvas} className="diagram-canvas" />
}

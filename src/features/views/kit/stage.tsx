// The area in which a view draws. Views lay themselves out with CSS. Every element with `data-anchor` is measured after each
// render: wires attach to it, and it slides from its previous place instead of jumping.
import { createContext, type ReactNode, useContext, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { isMotionReduced } from '#src/state/preferences.ts'
import type { Box } from './route.ts'
import { type Size, useSize } from './use-size.ts'

/** The latest measurements, which change without a render of the stage. */
class Anchors {
  boxes: ReadonlyMap<string, Box> = new Map()
  readonly listeners = new Set<() => void>()

  update(boxes: ReadonlyMap<string, Box>): void {
    this.boxes = boxes
    for (const listener of this.listeners) listener()
  }
}

const StageContext = createContext<Size & { readonly anchors: Anchors }>({
  width: 0,
  height: 0,
  anchors: new Anchors(),
})

const slide: KeyframeAnimationOptions = { duration: 380, easing: 'cubic-bezier(0.2, 0.7, 0.3, 1)' }
/** In a larger grid, every removal would slide most of the cells. */
const maxAnimated = 60

/** The space that a view has, in its own px. Choose a layout by it, and never shrink text. */
export function useStage(): Size & { readonly anchors: Anchors } {
  return useContext(StageContext)
}

export function Stage({ children }: { readonly children: ReactNode }): ReactNode {
  const frame = useRef<HTMLDivElement>(null)
  const content = useRef<HTMLDivElement>(null)
  const size = useSize(frame)
  const [anchors] = useState(() => new Anchors())
  const measured = useRef<Size>(undefined)
  const context = useMemo(() => size && { ...size, anchors }, [size, anchors])
  useLayoutEffect(() => {
    const root = content.current
    if (!root) return
    const measure = (isAnimated: boolean): void => {
      const elements = [...root.querySelectorAll<HTMLElement>('[data-anchor]')]
      const boxes = new Map(elements.map((element) => [anchorOf(element), boxIn(root, element)]))
      if (isAnimated && elements.length <= maxAnimated)
        for (const element of elements) animate(element, anchors.boxes, boxes)
      anchors.update(boxes)
    }
    measure(measured.current === size && anchors.boxes.size > 0 && !isMotionReduced())
    measured.current = size
    // A font that arrives late changes sizes without a render.
    const remeasure = (): void => measure(false)
    document.fonts.addEventListener('loadingdone', remeasure)
    return () => document.fonts.removeEventListener('loadingdone', remeasure)
  })
  return (
    <div ref={frame} className="view-stage">
      <div ref={content} className="view-stage-content">
        {context && <StageContext value={context}>{children}</StageContext>}
      </div>
    </div>
  )
}

function anchorOf(element: HTMLElement | null | undefined): string {
  return element?.dataset['anchor'] ?? ''
}

function boxIn(root: HTMLElement, element: HTMLElement): Box {
  let [x, y] = [0, 0]
  for (let at: Element | null = element; at instanceof HTMLElement && at !== root; at = at.offsetParent) {
    x += at.offsetLeft + (at === element ? 0 : at.clientLeft)
    y += at.offsetTop + (at === element ? 0 : at.clientTop)
  }
  return { x, y, width: element.offsetWidth, height: element.offsetHeight }
}

function animate(element: HTMLElement, before: ReadonlyMap<string, Box>, after: ReadonlyMap<string, Box>): void {
  const shift = (anchor: string): readonly [number, number] => {
    const [from, to] = [before.get(anchor), after.get(anchor)]
    return from && to ? [from.x - to.x, from.y - to.y] : [0, 0]
  }
  if (!before.has(anchorOf(element))) return void element.animate({ opacity: [0, 1], scale: [0.85, 1] }, slide)
  // An element already moves with the anchor that contains it.
  const [x, y] = shift(anchorOf(element))
  const [outerX, outerY] = shift(anchorOf(element.parentElement?.closest<HTMLElement>('[data-anchor]')))
  if (x !== outerX || y !== outerY)
    element.animate({ translate: [`${x - outerX}px ${y - outerY}px`, '0 0'] }, { ...slide, composite: 'add' })
}

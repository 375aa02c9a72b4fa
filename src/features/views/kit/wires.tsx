import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { isMotionReduced } from '#src/state/preferences.ts'
import { shownMs, usePlayback } from '#src/state/time/playback.ts'
import { usePictureMode } from '#src/state/views/picture-mode.ts'
import { type Box, type Curve, curveOf, type Link, pathOf, pointAlong } from './route.ts'
import { useStage } from './stage.tsx'

export type Wire = Link & {
  /** `owner` is thin, `flow` carries requests or messages, `idle` is dashed, `active` is highlighted, `broken` is red. */
  readonly kind: 'owner' | 'flow' | 'idle' | 'active' | 'broken'
  /** What the wire means, as a sentence for screen readers. */
  readonly description?: string
}

/** Something that travels. Its place is a function of virtual time, stretched so that the eye can follow it. */
export type Message = {
  readonly id: number
  readonly atMs: number
  /** Links whose anchors are gone are left out. */
  readonly route: readonly Link[]
  readonly kind: 'success' | 'failure' | 'plain'
}

export type RoutedMessage = Omit<Message, 'route'> & { readonly curves: readonly Curve[] }

/** At real-time speed and below. It grows with the speed, so that a message stays on screen as long. */
const travelMs = 900
/** A failure stays at its last hop for this share of the travel time. */
const lingering = 0.45
const maxMessages = 40
const noMessages: readonly Message[] = []

/** Draws wires and moving messages between the anchors of the stage. */
export function Wires(props: { readonly wires: readonly Wire[]; readonly messages?: readonly Message[] }): ReactNode {
  const { wires, messages = noMessages } = props
  const { anchors } = useStage()
  const [boxes, setBoxes] = useState(anchors.boxes)
  useLayoutEffect(() => {
    const update = (): void => setBoxes((old) => (isSame(old, anchors.boxes) ? old : anchors.boxes))
    anchors.listeners.add(update)
    return () => void anchors.listeners.delete(update)
  }, [anchors])
  const routed = useMemo(
    () =>
      messages.map((one) => ({
        ...one,
        curves: one.route.map((link) => curveOf(link, boxes)).filter((curve) => curve !== undefined),
      })),
    [messages, boxes],
  )
  return (
    <>
      <svg className="view-wires" aria-hidden="true">
        {wires.map((wire) => {
          const curve = curveOf(wire, boxes)
          return curve && <path key={`${wire.from} ${wire.to}`} className={`is-${wire.kind}`} d={pathOf(curve)} />
        })}
      </svg>
      <MovingMessages messages={routed} />
      {wires.some(({ description }) => description) && (
        <ul className="sr-only">
          {wires.map(({ from, to, description }) => description && <li key={`${from} ${to}`}>{description}</li>)}
        </ul>
      )}
    </>
  )
}

export function MovingMessages({ messages: routed }: { readonly messages: readonly RoutedMessage[] }): ReactNode {
  const layer = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const element = layer.current
    if (!element) return
    let frame = 0
    let drawnMs = Number.NaN
    const draw = (): void => {
      if (routed.length > 0) frame = requestAnimationFrame(draw)
      const nowMs = shownMs()
      if (nowMs === drawnMs) return
      drawnMs = nowMs
      const spanMs = travelMs * Math.max(1, usePlayback.getState().rate, usePictureMode.getState().clipRate)
      const travelling = routed.filter(
        ({ atMs, kind }) => atMs <= nowMs && nowMs - atMs < spanMs * (kind === 'failure' ? 1 + lingering : 1),
      )
      // Thinning by ID keeps the same messages from one frame to the next.
      const every = 2 ** Math.max(0, Math.ceil(Math.log2(travelling.length / maxMessages)))
      const shown = travelling.filter(({ id }) => id % every === 0)
      while (element.childElementCount < shown.length) element.append(document.createElement('i'))
      for (const [index, dot] of ([...element.children] as HTMLElement[]).entries()) {
        const message = shown[index]
        const progress = message && (isMotionReduced() ? 0.9 : Math.min(1, (nowMs - message.atMs) / spanMs))
        const point = message && pointAlong(message.curves, progress ?? 0)
        // A message shows its result only on the last part of its way.
        dot.className = message && point ? `is-${(progress ?? 0) < 0.45 ? 'plain' : message.kind}` : ''
        if (point) dot.style.transform = `translate(${point.x}px, ${point.y}px)`
      }
    }
    draw()
    return () => cancelAnimationFrame(frame)
  }, [routed])
  return <div ref={layer} className="view-messages" aria-hidden="true" />
}

function isSame(before: ReadonlyMap<string, Box>, after: ReadonlyMap<string, Box>): boolean {
  const isUnmoved = ([anchor, box]: readonly [string, Box]): boolean => {
    const old = before.get(anchor)
    return old?.x === box.x && old.y === box.y && old.width === box.width && old.height === box.height
  }
  return before.size === after.size && [...after].every(isUnmoved)
}

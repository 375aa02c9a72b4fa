import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import type { TimelineView } from '#workers/contract/timeline.ts'
import { hasEarlierPast, positionMs, seekTo } from '../../bridge/seeker.ts'
import { timeBarText } from '../../i18n/core/time-bar.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster/cluster-store.ts'
import { useColouring } from '../../state/preferences.ts'
import { shownMs, usePlayback } from '../../state/time/playback.ts'
import { onShownTime } from '../../state/time/shown-time.ts'
import { timeText } from '../../state/time/time-text.ts'
import { drawTrack, readTrackPalette, type TrackPalette } from './draw-track.ts'
import { type TrackMark, trackMarks } from './track-marks.ts'
import { useTimeline } from './use-timeline.ts'
import { useWidth } from './use-width.ts'

/** The hover distance for a landmark, in px. */
const nearPx = 7
/** The minimum playhead movement: each move makes the browser recompute the page's layers. */
const leastMovePx = 1.5

/** The run from left to right; dragging seeks backward and forward. */
export function TimeTrack({ spanMs }: { readonly spanMs: number }) {
  const text = useText(timeBarText)
  const root = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const width = useWidth(root)
  const view = useTimeline(spanMs, width)
  const colouring = useColouring()
  const recordedFromMs = useCluster((cluster) => cluster.recordedFromMs)
  const [hover, setHover] = useState<{ readonly x: number; readonly atMs: number }>()
  const colours = useRef<{ readonly colouring: string; readonly palette: TrackPalette }>(undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the width changes the canvas.
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      if (!canvas.current || !view) return
      // Cached, because reading the colors forces a style recalculation of the whole page.
      if (colours.current?.colouring !== colouring)
        colours.current = { colouring, palette: readTrackPalette(canvas.current) }
      drawTrack(canvas.current, view, recordedFromMs, colours.current.palette)
    })
    return () => cancelAnimationFrame(frame)
  }, [view, recordedFromMs, colouring, width])
  const playhead = usePlayhead(view, width)
  const isPast = usePlayback((playback) => playback.isPast)
  const seconds = useCluster((cluster) => Math.floor(cluster.nowMs / 1000))
  const head = useCluster((cluster) => Math.floor(cluster.headMs / 1000))
  const atOf = (event: PointerEvent<HTMLElement>) => {
    const box = root.current?.getBoundingClientRect()
    if (!box || !view) return undefined
    const x = Math.max(0, Math.min(box.width, event.clientX - box.left))
    return { x, atMs: view.fromMs + (x / box.width) * (view.toMs - view.fromMs) }
  }
  const go = (atMs: number) => seekTo(Math.max(0, Math.min(currentCluster().headMs, atMs)))
  const onPointer = (event: PointerEvent<HTMLElement>) => {
    const at = atOf(event)
    setHover(at)
    if (!at || (event.buttons & 1) === 0) return
    const near = event.type === 'pointerdown' ? nearest(view, at.x, width)?.atMs : undefined
    go(near ?? at.atMs)
  }
  return (
    <div
      ref={root}
      className="time-track"
      role="slider"
      tabIndex={0}
      aria-label={text.track}
      aria-valuemin={0}
      aria-valuemax={head}
      aria-valuenow={seconds}
      aria-valuetext={isPast ? text.past(timeText(seconds * 1000, 0)) : `${text.now}, ${timeText(seconds * 1000, 0)}`}
      onKeyDown={(event) => onKey(event, view, go)}
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        onPointer(event)
      }}
      onPointerMove={onPointer}
      onPointerLeave={() => setHover(undefined)}
    >
      {view && <canvas ref={canvas} />}
      <span ref={playhead} className={isPast ? 'time-playhead is-past' : 'time-playhead'} aria-hidden="true" />
      {hover && view && (
        <Hover x={hover.x} atMs={hover.atMs} view={view} width={width} recordedFromMs={recordedFromMs} />
      )}
    </div>
  )
}

function Hover(props: {
  readonly x: number
  readonly atMs: number
  readonly view: TimelineView
  readonly width: number
  readonly recordedFromMs: number
}) {
  const text = useText(timeBarText)
  const { x, view, width } = props
  const mark = nearest(view, x, width)
  const atMs = mark?.atMs ?? props.atMs
  const gapText = hasEarlierPast() ? text.rebuildable : text.recordedFrom
  return (
    <span
      className="time-hover"
      aria-hidden="true"
      style={{ transform: `translateX(clamp(0px, ${x}px - 50%, ${width}px - 100%))` }}
    >
      <strong>{timeText(atMs)}</strong>
      {atMs < props.recordedFromMs ? gapText(timeText(props.recordedFromMs, 0)) : mark?.label(text)}
    </span>
  )
}

function nearest(view: TimelineView | undefined, x: number, width: number) {
  if (!view) return undefined
  const distance = (atMs: number) => Math.abs(((atMs - view.fromMs) / (view.toMs - view.fromMs)) * width - x)
  let best: TrackMark | undefined
  for (const mark of trackMarks(view)) if (distance(mark.atMs) < (best ? distance(best.atMs) : nearPx)) best = mark
  return best
}

function onKey(event: KeyboardEvent, view: TimelineView | undefined, go: (atMs: number) => void): void {
  const { headMs } = currentCluster()
  const nowMs = positionMs()
  const stepMs = view ? (view.toMs - view.fromMs) / 100 : 1000
  const marks = view ? trackMarks(view).map(({ atMs }) => atMs) : []
  const to = {
    ArrowLeft: nowMs - stepMs,
    ArrowDown: nowMs - stepMs,
    ArrowRight: nowMs + stepMs,
    ArrowUp: nowMs + stepMs,
    PageDown: marks.findLast((atMs) => atMs < nowMs - 1) ?? 0,
    PageUp: marks.find((atMs) => atMs > nowMs + 1) ?? headMs,
    Home: 0,
    End: headMs,
  }[event.key]
  if (to === undefined) return
  event.preventDefault()
  go(to)
}

/** Follows virtual time by updating the DOM directly, so that nothing re-renders. */
function usePlayhead(view: TimelineView | undefined, width: number) {
  const element = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    if (!view) return
    let frame = 0
    let lastX = -1
    const move = () => {
      frame = 0
      // The shown time lags by a frame, which would make the playhead twitch at the end of the track.
      const { nowMs } = currentCluster()
      const atMs = nowMs >= view.toMs ? nowMs : shownMs()
      const part = Math.max(0, Math.min(1, (atMs - view.fromMs) / (view.toMs - view.fromMs)))
      const x = part * width
      if (!element.current || Math.abs(x - lastX) < leastMovePx) return
      element.current.style.transform = `translateX(${x}px)`
      lastX = x
      // Animate at high speeds; in real time, the playhead moves too slowly to need its own frames.
      frame = requestAnimationFrame(move)
    }
    const stop = onShownTime(() => {
      if (frame === 0) move()
    })
    return () => {
      stop()
      cancelAnimationFrame(frame)
    }
  }, [view, width])
  return element
}

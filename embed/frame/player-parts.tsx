// The parts of the widget that only a player shows.

import { X } from 'lucide-react'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { pause } from '../../src/bridge/commands.ts'
import { seekTo } from '../../src/bridge/seeker.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { embedText } from '../../src/i18n/poster/embed.ts'
import { useText } from '../../src/i18n/text.ts'
import { useCluster } from '../../src/state/cluster/cluster-store.ts'
import { onShownTime } from '../../src/state/time/shown-time.ts'
import { timeText } from '../../src/state/time/time-text.ts'
import { IconButton } from '../../src/ui/icon-button.tsx'
import { dismissClipProblems, type Range, useClip } from '../playback/clip.ts'
import { leavePoster } from '../playback/clip-playback.ts'

export function Scrubber({ range: { fromMs, toMs } }: { readonly range: Range }): ReactNode {
  const label = useText(playerText).position
  const isBounded = useClip((clip) => clip.isBounded)
  const endMs = useCluster(({ headMs }) => (isBounded ? toMs : Math.max(toMs, headMs)))
  const [atMs, setAtMs] = useState(fromMs)
  const isDragging = useRef(false)
  useEffect(() => onShownTime((nowMs) => void (isDragging.current || setAtMs(nowMs))), [])
  const release = (): void => {
    isDragging.current = false
  }
  return (
    <input
      type="range"
      className="widget-scrubber"
      aria-label={label}
      aria-valuetext={`${timeText(atMs, 1)} / ${timeText(endMs, 1)}`}
      min={fromMs}
      max={endMs}
      step="any"
      value={atMs}
      onPointerDown={() => {
        isDragging.current = true
        void pause()
      }}
      onPointerUp={release}
      onPointerCancel={release}
      onChange={({ target: { valueAsNumber } }) => {
        setAtMs(valueAsNumber)
        seekTo(valueAsNumber)
      }}
    />
  )
}

export function Problems(): ReactNode {
  const text = useText(playerText)
  const problems = useClip((clip) => clip.problems)
  return (
    <div className="widget-problems">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, also by keyboard. */}
      <div role="alert" tabIndex={0}>
        <strong>{text.problems}</strong>
        <pre>{problems.join('\n')}</pre>
      </div>
      <IconButton label={text.close} icon={<X />} onClick={() => dismissClipProblems()} />
    </div>
  )
}

/** Covers the paused cluster until the reader starts it. */
export function PosterButton({ isPaused }: { readonly isPaused: boolean }): ReactNode {
  const text = useText(embedText)
  const start = async (): Promise<void> => {
    await leavePoster(isPaused)
    // The button is gone, and the keyboard focus with it.
    document.querySelector<HTMLElement>('.widget-bar :is(button, a)')?.focus({ preventScroll: true })
  }
  return (
    <button type="button" className="poster is-overlay" onClick={() => void start()}>
      <span className="poster-run">{text.run}</span>
    </button>
  )
}

import { type ReactNode, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import type { Cue } from '../../state/time/cues.ts'
import { consoleLines } from './console-lines.ts'
import { excerptText, ManifestExcerpt } from './manifest-excerpt.tsx'
import './script.css'

type Scenes = readonly (readonly Cue[])[]
type Props = {
  readonly label: string
  readonly shown: readonly Cue[]
  /** The console is as high as the longest of these, up to `--console-rows`, so that the picture above it keeps its size. */
  readonly all: Scenes
  /** Likewise, up to the height `--console-room`. */
  readonly transcripts?: Scenes
}

/** Commands, with what they have printed by the time shown. It follows the end of the output, as a terminal does. */
export function ScriptConsole({ label, shown, all, transcripts }: Props): ReactNode {
  const log = useRef<HTMLDivElement>(null)
  const ruler = useRef<HTMLDivElement>(null)
  const width = useCharactersPerLine(log, ruler)
  const printedMs = useCluster(({ nowMs }) => shown.at(-1)?.output.findLast(({ atMs }) => atMs <= nowMs)?.atMs ?? 0)
  const lines = consoleLines(shown, width, printedMs)
  const content = JSON.stringify(lines)
  // A manifest says more than the confirmation that it was applied, so its excerpts stay in view.
  const isRefused = lines.at(-1)?.type === 'error'
  const keptCount = isRefused ? 0 : (shown.at(-1)?.excerpts?.length ?? 0)
  useLayoutEffect(() => {
    if (!content || !width || !log.current) return
    const excerpts = log.current.querySelectorAll<HTMLElement>('.script-excerpt')
    log.current.scrollTo(0, excerpts[excerpts.length - keptCount]?.offsetTop ?? log.current.scrollHeight)
  }, [content, width, keptCount])
  return (
    <div className="script-console" translate="no">
      <div ref={ruler} className="script-ruler" />
      <div className="script-sizes">
        <Sizes scenes={all} width={width} />
      </div>
      {transcripts && (
        <div className="script-sizes is-transcript">
          <Sizes scenes={transcripts} width={width} />
        </div>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long output scrolls, also by keyboard. */}
      <div ref={log} role="log" aria-label={label} tabIndex={0}>
        {lines.map((line, index) =>
          line.type === 'excerpt' ? (
            <ManifestExcerpt key={index} excerpt={line.excerpt} />
          ) : (
            <p key={index} className={`script-${line.type}`}>{`${line.text}\n`}</p>
          ),
        )}
      </div>
    </div>
  )
}

/** Invisible, and as high as the longest scene. */
function Sizes({ scenes, width }: { readonly scenes: Scenes; readonly width: number }): ReactNode {
  const texts = useMemo(
    () =>
      scenes.map((cues) =>
        consoleLines(cues, width)
          .map((line) => (line.type === 'excerpt' ? excerptText(line.excerpt, '\u200b') : line.text))
          .join('\n'),
      ),
    [scenes, width],
  )
  return (
    <div>
      {texts.map((text, index) => (
        <div key={index} data-size={text} />
      ))}
    </div>
  )
}

/** The ruler is 100 characters wide. One character is left for a scrollbar. */
function useCharactersPerLine(log: RefObject<HTMLElement | null>, ruler: RefObject<HTMLElement | null>): number {
  const [count, setCount] = useState(80)
  useLayoutEffect(() => {
    const [line, unit] = [log.current, ruler.current]
    if (!line || !unit) return
    const measure = (): void => {
      if (unit.offsetWidth > 0) setCount(Math.floor((100 * line.offsetWidth) / unit.offsetWidth) - 1)
    }
    measure()
    const observer = new ResizeObserver(measure)
    for (const element of [line, unit]) observer.observe(element)
    return () => observer.disconnect()
  }, [log, ruler])
  return count
}

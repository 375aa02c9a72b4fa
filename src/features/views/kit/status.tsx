import type { ReactNode } from 'react'
import { podSigns } from '#src/state/views/pod-signs.ts'
import { Glyph } from '#src/ui/glyph.tsx'

/** Green, amber and red mean these three and nothing else. */
export type Tone = 'good' | 'waiting' | 'bad' | 'neutral'

const signs: Readonly<Record<Tone, string>> = {
  good: podSigns.ready,
  waiting: podSigns.pending,
  bad: podSigns.failed,
  neutral: 'M4 8h8',
}

/** A state as a color, a sign and words together. */
export function Status(props: {
  readonly tone: Tone
  readonly sign?: string
  readonly children?: ReactNode
}): ReactNode {
  return (
    <span className={`view-status is-${props.tone}`}>
      <Glyph path={props.sign ?? signs[props.tone]} />
      {props.children !== undefined && <span>{props.children}</span>}
    </span>
  )
}

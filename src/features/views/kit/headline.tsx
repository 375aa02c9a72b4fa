import type { ReactNode } from 'react'
import { Status, type Tone } from './status.tsx'
import './headline.css'

type HeadlineProps = {
  readonly tone: Tone
  readonly sentence: string
  /** The height that it keeps, so that the picture stays in place when the sentence changes. */
  readonly lines: 1 | 2 | 3
  /** An action that goes with the sentence. */
  readonly children?: ReactNode
}

/** What is happening now, in one sentence above the picture. */
export function Headline({ tone, sentence, lines, children }: HeadlineProps): ReactNode {
  return (
    <div className={`view-headline is-${tone}`} style={{ minHeight: Math.max(26, lines * 17) }}>
      {tone !== 'neutral' && <Status tone={tone} />}
      <p title={sentence} style={{ WebkitLineClamp: lines }}>
        {sentence}
      </p>
      {children}
    </div>
  )
}

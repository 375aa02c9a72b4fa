import type { ReactNode } from 'react'
import { classNames } from '#src/ui/class-names.ts'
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
    <div
      className={classNames('view-headline', `is-${tone}`, tone !== 'bad' && 'view-rule')}
      style={{ minHeight: Math.max(26, lines * 17) }}
    >
      {tone !== 'neutral' && <Status tone={tone} />}
      <p title={sentence} style={{ WebkitLineClamp: lines }}>
        {sentence}
      </p>
      {children}
    </div>
  )
}

import type { ReactNode } from 'react'
import { LiveLog } from '../src/app/notices/live-log.tsx'
import { Caption } from '../src/explain/caption.tsx'
import { StepViewSwitch } from '../src/features/views/step-view-switch.tsx'
import { playerText } from '../src/i18n/bundled/player.ts'
import { useText } from '../src/i18n/text.ts'
import { useClip } from './clip.ts'

/** The page's captions, and the same sentences for screen readers. */
export function Captions({ followsSteps }: { readonly followsSteps: boolean }): ReactNode {
  const text = useText(playerText)
  const sinceMs = useClip(({ range }) => range?.fromMs ?? 0)
  const idle = (
    <div className="caption">
      <p className="caption-text is-hint">{text.idle}</p>
    </div>
  )
  return (
    <>
      <Caption isEmbedded idle={idle} sinceMs={sinceMs} />
      <LiveLog />
      {followsSteps && <StepViewSwitch />}
    </>
  )
}

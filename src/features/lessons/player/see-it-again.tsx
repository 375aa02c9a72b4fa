import { History, SkipForward } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from '../../../ui/button.tsx'
import { useLessonText } from '../text/use-lesson-text.ts'
import { firstChangeOf, replayMoment, useReplay } from './moment.ts'

/** Replays what a solved step was about. One button does both, so that it keeps the keyboard focus. */
export function SeeItAgain({ page }: { readonly page: number }): ReactNode {
  const text = useLessonText().player
  const stop = useReplay((replay) => replay.stop)
  if (firstChangeOf(page) === undefined) return null
  return (
    <div className="lesson-row">
      <Button
        size="small"
        icon={stop ? <SkipForward /> : <History />}
        onClick={stop ?? (() => void replayMoment(page).catch(() => undefined))}
      >
        {stop ? text.toPresent : text.seeAgain}
      </Button>
    </div>
  )
}

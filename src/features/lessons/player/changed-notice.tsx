import type { ReactNode } from 'react'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { showProblem } from '../catalog/open-source.ts'
import { keepAsSession, startLesson } from './player.ts'

/** Shown beside the run of an attempt at an earlier revision of a lesson that has no archived editions. */
export function ChangedNotice({ lessonKey }: { readonly lessonKey: string }): ReactNode {
  const text = useText(lessonText).player
  return (
    <div className="lesson-box is-warning" role="alert">
      <strong>{text.changed}</strong>
      <p>{text.changedDetail}</p>
      <div className="lesson-row">
        <Button variant="primary" onClick={() => void startLesson(lessonKey, { isFresh: true }).catch(showProblem)}>
          {text.startNew}
        </Button>
        <Button onClick={() => void keepAsSession()}>{text.keepRun}</Button>
      </div>
    </div>
  )
}

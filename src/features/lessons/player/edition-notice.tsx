import { type ReactNode, useEffect, useState } from 'react'
import { editionId } from '#common/lesson/editions/edition-id.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import type { Lesson } from '#workers/contract/lesson.ts'
import { showProblem } from '../catalog/open-source.ts'
import { assignedRelease, assignedSeed } from '../homework/assignment-store.ts'
import { lessonToBegin } from './attempt-lesson.ts'
import { startLesson } from './player.ts'
import { usePlayer } from './player-store.ts'

/** The page on which each open lesson was resumed. */
const firstPages = new WeakMap<Lesson, number>()

/** Offers a restart if that would open another edition. Later steps repeat this only if a grade or a link depends on it. */
export function EditionNotice({ lesson, page }: { readonly lesson: Lesson; readonly page: number }): ReactNode {
  const { id, seed } = lesson
  const lacksStep = usePlayer(({ refusal }) => refusal?.type === 'unknown')
  const text = useText(lessonText).player
  const files = usePlayer((player) => player.files)
  const [other, setOther] = useState<'current' | 'assigned'>()
  useEffect(() => {
    Promise.all([lessonToBegin(id, seed), assignedRelease(id, seed)]).then(
      ([next, release]) => {
        const isSame = !files || next.files === files || editionId(next.files) === editionId(files)
        setOther(isSame ? undefined : release === undefined ? 'current' : 'assigned')
      },
      // A restart could not load that edition either.
      () => setOther(undefined),
    )
  }, [id, seed, files])
  useEffect(() => void firstPages.set(lesson, firstPages.get(lesson) ?? page), [lesson, page])
  if (!other || (other === 'current' && !lacksStep && firstPages.get(lesson) !== page)) return null
  const restart = async (): Promise<void> => startLesson(id, { isFresh: true, seed: await assignedSeed(id, seed) })
  return (
    <div className="lesson-box lesson-edition" role="note">
      <p>{text.otherEdition[other]}</p>
      <div className="lesson-row">
        <Button size="small" onClick={() => void restart().catch(showProblem)}>
          {text.restartIn[other]}
        </Button>
      </div>
    </div>
  )
}

import { Wrench } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { type AnsweredPrediction, answeredPredictions } from '#common/lesson/answered-predictions.ts'
import type { CatalogSection } from '#common/lesson/catalog.ts'
import { isOutdated } from '#common/lesson/engine/attempt.ts'
import { recallText } from '#src/i18n/lessons/recall.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { showProblem } from '../catalog/open-source.ts'
import { useProgress } from '../catalog/progress.ts'
import { useLibrary } from '../sources/library.ts'
import { useLocalize } from '../text/localize.ts'
import { lessonOfAttempt } from './attempt-lesson.ts'
import { MissedPredictions } from './missed-predictions.tsx'
import { startLesson } from './player.ts'
import { usePlayer } from './player-store.ts'
import { loadAttempt } from './stored-attempt.ts'

/** The predictions that the learner missed in a chapter, and its troubleshooting task. */
export function ChapterEnding({ chapter }: { readonly chapter: CatalogSection }): ReactNode {
  const text = useText(recallText)
  const localize = useLocalize()
  const task = useLibrary(({ siteCards }) => siteCards.find(({ key }) => key === chapter.task))
  const [missed, setMissed] = useState<readonly AnsweredPrediction[]>([])
  useEffect(() => {
    // Offline, an earlier lesson may not load. The others are still asked.
    const lists = chapter.lessons.map(({ key }) => missedIn(key).catch(() => []))
    void Promise.all(lists).then((all) => setMissed(all.flat()))
  }, [chapter])
  return (
    <>
      <MissedPredictions missed={missed} />
      {task && (
        <div className="lesson-box chapter-task">
          <strong>{text.task}</strong>
          <Button icon={<Wrench />} onClick={() => void startLesson(task.key).catch(showProblem)}>
            {localize(task.title)}
          </Button>
        </div>
      )}
    </>
  )
}

async function missedIn(key: string): Promise<AnsweredPrediction[]> {
  const open = usePlayer.getState()
  const isOpen = open.attempt?.key === key
  const sessionId = isOpen ? open.sessionId : (useProgress.getState()[key]?.sessionId ?? '')
  const attempt = isOpen ? open.attempt : loadAttempt(sessionId)
  if (!attempt) return []
  const { lesson } = await lessonOfAttempt({ sessionId, attempt })
  if (isOutdated(lesson, attempt)) return []
  return answeredPredictions(lesson, attempt).filter(({ chosen, answer }) => chosen !== answer)
}

import { History, Lightbulb, Wrench } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import type { Lesson, LessonPage } from '../../../../workers/contract/lesson.ts'
import { Button } from '../../../ui/button.tsx'
import { Markdown } from '../text/markdown.tsx'
import { useLessonText } from '../text/use-lesson-text.ts'
import { type Attempt, isSolved, solvedCount } from './attempt.ts'
import { Conditions } from './conditions.tsx'
import { firstChangeMs, replay } from './page-actions.ts'
import { usePlayer } from './player-store.ts'
import { QuizForm } from './quiz-form.tsx'
import { useFocus } from './use-focus.ts'
import { usePageView } from './use-page-view.ts'

export type PageProps = { readonly lesson: Lesson; readonly attempt: Attempt; readonly page: LessonPage }

export function PageBody({ lesson, attempt, page }: PageProps): ReactNode {
  const text = useLessonText().player
  const index = attempt.page
  const result = usePlayer(({ results }) => results[index])
  const hints = page.hints.slice(0, attempt.hints[index] ?? 0)
  const isDone = isSolved(lesson, attempt, index)
  const hasTask = page.verify !== undefined || page.quizzes.length > 0
  const isReview = attempt.exam === 'review'
  const lastHint = useScrollTo<HTMLDivElement>(hints.length)
  const feedback = useScrollTo<HTMLDivElement>(result)
  useFocus(page.focus)
  usePageView(page.view)
  return (
    <>
      <Markdown text={page.text} />
      {page.quizzes.map((quiz, at) => (
        <QuizForm key={at} quiz={quiz} id={`${index}.${at}`} />
      ))}
      <div className="lesson-stack" aria-live="polite">
        {hints.map((hint, at) => (
          <div key={at} ref={at === hints.length - 1 ? lastHint : undefined} className="lesson-box lesson-hint">
            <Lightbulb role="img" aria-label={text.hint} />
            <Markdown text={hint} />
          </div>
        ))}
      </div>
      <div ref={feedback} className="lesson-stack" aria-live="polite">
        {result && (
          <div className={`lesson-box ${result.isPassed ? 'is-success' : result.needs ? 'is-warning' : 'is-danger'}`}>
            <strong>{result.isPassed ? text.passed : result.needs ? text.notChecked : text.notYet}</strong>
            <Conditions result={result} />
          </div>
        )}
        {page.explanation && hasTask && (isDone || isReview) && (
          <div className="lesson-box">
            <strong>{text.explanation}</strong>
            <Markdown text={page.explanation} />
          </div>
        )}
        {page.verify && (isReview || (isDone && lesson.isTroubleshooting)) && <Replays attempt={attempt} />}
      </div>
      {page.explanation && !hasTask && (
        <details className="lesson-box">
          <summary>{text.explanation}</summary>
          <Markdown text={page.explanation} />
        </details>
      )}
      {index === lesson.pages.length - 1 && solvedCount(lesson, attempt) === lesson.pages.length && (
        <p className="lesson-complete">{text.complete}</p>
      )}
    </>
  )
}

function Replays({ attempt }: { readonly attempt: Attempt }): ReactNode {
  const text = useLessonText().player
  const results = attempt.entries.slice(0, attempt.page + 1).map(({ result }) => result)
  const causeMs = results.findLast((result) => result?.faultAtMs !== undefined)?.faultAtMs
  const repairMs = firstChangeMs(results.at(-1)?.inputCount ?? 0)
  return (
    <div className="lesson-row">
      {causeMs !== undefined && (
        <Button icon={<History />} onClick={() => void replay(causeMs)}>
          {text.replayCause}
        </Button>
      )}
      {repairMs !== undefined && (
        <Button icon={<Wrench />} onClick={() => void replay(repairMs)}>
          {attempt.exam ? text.replayAttempt : text.replayRepair}
        </Button>
      )}
    </div>
  )
}

/** Scrolls the element into view when `trigger` changes, but not when it first renders. */
function useScrollTo<T extends HTMLElement>(trigger: unknown): React.RefObject<T | null> {
  const element = useRef<T>(null)
  const seen = useRef(trigger)
  useEffect(() => {
    if (seen.current !== trigger) element.current?.scrollIntoView({ block: 'nearest' })
    seen.current = trigger
  }, [trigger])
  return element
}

import { type ReactNode, useEffect } from 'react'
import type { WalkthroughStep } from '../../../workers/contract/walkthrough.ts'
import { startNarrator } from '../../bridge/narrator.ts'
import { followWalkthrough } from '../../bridge/walkthrough.ts'
import { useLazyText } from '../../i18n/lazy-text.ts'
import { useText } from '../../i18n/text.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { useNarration } from '../../state/narration/narration.ts'
import { isOmittedEvent, stepSentence } from '../../state/narration/omitted-topics.ts'
import { sentenceOf } from '../../state/narration/visible-steps.ts'
import { useWalkthrough } from '../../state/narration/walkthrough.ts'
import { usePreferences } from '../../state/preferences.ts'

/** Tells screen readers politely what happened lately: the same sentences that the diagram shows, a few at a time. */
export function LiveLog() {
  const text = useText('app')
  useEffect(startNarrator, [])
  useEffect(followWalkthrough, [])
  const step = useWalkthrough(({ view: { current } }) => current?.steps[current.index])
  const hasNews = useNarration(({ steps }) => steps.length > 0)
  // A lesson hides the captions that would give its answer away.
  const isShown = useLesson(({ captions }) => captions?.isShown !== false)
  return (
    <div className="sr-only" role="log" aria-live="polite" aria-label={text.liveLog}>
      {isShown && hasNews && <Sentences />}
      {isShown && step && <StepSentence key={`${step.key} ${step.record}`} step={step} />}
    </div>
  )
}

function StepSentence({ step }: { readonly step: WalkthroughStep }): ReactNode {
  const text = useLazyText('steps')
  const captions = useLesson((lesson) => lesson.captions)
  return text && <p>{stepSentence(step, text, captions)}</p>
}

function Sentences() {
  const facts = useLazyText('facts')
  const captions = useLesson((lesson) => lesson.captions)
  const steps = useNarration((narration) => narration.steps).filter(({ fact }) => !isOmittedEvent(fact, captions))
  const depth = usePreferences((preferences) => preferences.depth)
  return facts && steps.map((step) => <p key={step.id}>{sentenceOf(step, depth, facts)}</p>)
}

import { CircleHelp } from 'lucide-react'
import { lazy, type ReactNode, useEffect, useState } from 'react'
import type { CauseStep } from '../../workers/contract/causes.ts'
import { followWalkthrough } from '../bridge/walkthrough.ts'
import { useLazyText } from '../i18n/lazy-text.ts'
import { useLesson } from '../state/lessons/lesson.ts'
import { useNarration } from '../state/narration/narration.ts'
import { isOmittedEvent, stepSentence } from '../state/narration/omitted-topics.ts'
import { useTour } from '../state/narration/tour.ts'
import { sentenceOf } from '../state/narration/visible-steps.ts'
import { useWalkthrough } from '../state/narration/walkthrough.ts'
import { usePreferences } from '../state/preferences.ts'
import { usePlayback } from '../state/time/playback.ts'
import { useStepKind } from '../state/time/step-goal.ts'
import { askWhy } from '../state/views/selection.ts'
import { showPanel } from '../state/workspace.ts'
import { IconButton } from '../ui/icon-button.tsx'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'
import { SkipWait } from './node-outage.tsx'
import { StepButtons } from './step-buttons.tsx'
import { StepPacing } from './step-pacing.tsx'
import './caption.css'

const GlossaryText = lazy(async () => ({ default: (await import('./glossary-text.tsx')).GlossaryText }))

const MomentCaption = lazy(async () => ({ default: (await import('./moment-caption.tsx')).MomentCaption }))
const TourEnd = lazy(async () => ({ default: (await import('./tour-end.tsx')).TourEnd }))

const freshMs = 9000

type Props = {
  /** In the widget, which has no panels or dialogs to link to. */
  readonly isEmbedded?: boolean
  /** Shown while there is nothing to report. */
  readonly idle?: ReactNode
  /** What ended before this time, such as a widget's setup, is not reported. */
  readonly sinceMs?: number
  readonly onFirstLesson?: () => void
}

/** The bar below the diagram: the current step, or else the latest event. Screen readers get both from the live log. */
export function Caption({ isEmbedded = false, idle = null, sinceMs = 0, onFirstLesson }: Props): ReactNode {
  useEffect(followWalkthrough, [])
  const event = useFreshEvent()
  const isPlaying = usePlayback(({ playing }) => playing)
  const { current, isStarting, outages } = useWalkthrough(({ view }) => view)
  const isWaitingForNext = isStarting && !isPlaying
  const isByMessage = useStepKind(({ kind }) => kind !== 'walkthrough') && !isPlaying
  const isOld = current !== undefined && !current.isActive && (current.steps.at(-1)?.atMs ?? sinceMs) < sinceMs
  const { mode, captions, moment } = useLesson()
  const isSlowed = usePlayback(({ playing, speed, rate }) => playing && speed !== 'story' && rate < Math.min(1, speed))
  const tourListId = useTour(({ lastListId }) => lastListId)
  const endsTour = useWalkthrough(
    ({ view }) => view.lists.find(({ id }) => id > (tourListId ?? id))?.id === current?.id,
  )
  const isFinished = current?.isDone === true && !current.isActive
  if (moment && isSlowed)
    return (
      <LazyBoundary fallback={idle}>
        <MomentCaption moment={moment} />
      </LazyBoundary>
    )
  if (captions?.isShown === false) return idle
  if (onFirstLesson && mode === 'none' && endsTour && isFinished && outages.length === 0)
    return (
      <LazyBoundary fallback={idle}>
        <TourEnd onFirstLesson={onFirstLesson} />
      </LazyBoundary>
    )
  if (event && event.atMs >= sinceMs && (!current?.isActive || isByMessage) && !isWaitingForNext)
    return <EventCaption event={event} isEmbedded={isEmbedded} />
  // A lesson has its own Next, and its own way to see a step again.
  const hasNothingToSay = mode === 'none' ? (!current || isOld) && !isWaitingForNext : !current?.isActive
  if (hasNothingToSay && outages.length === 0) return idle
  return <StepCaption isEmbedded={isEmbedded} isWaitingForNext={isWaitingForNext && mode === 'none'} />
}

function StepCaption(props: { readonly isEmbedded: boolean; readonly isWaitingForNext: boolean }): ReactNode {
  const { isEmbedded, isWaitingForNext } = props
  const text = useLazyText('steps')
  const { view, notice } = useWalkthrough()
  const isLesson = useLesson(({ mode }) => mode !== 'none')
  const captions = useLesson((lesson) => lesson.captions)
  if (!text) return null
  const { current, outages } = view
  const step = isWaitingForNext ? undefined : current?.steps[current.index]
  const isOtherTopic = isWaitingForNext || (current?.isActive && current.kind !== 'node-failure')
  const outage = isOtherTopic ? undefined : (outages.find(({ node }) => node === current?.subject) ?? outages[0])
  const sentence = (): string => {
    if (notice) return text[notice]
    if (isWaitingForNext) return text.starting
    if (step && current?.isActive) return stepSentence(step, text, captions)
    if (outage) return text.outage.summary(outage.node, text.outage.actual[outage.actual], outage.reported)
    if (!current) return ''
    const title = `${text.kinds[current.kind]}: ${current.subject}`
    // The widget shows Back only while it is paused.
    if (step && current.isDone) return isEmbedded ? text.sentences[step.key].text(step.values) : text.finished(title)
    return title
  }
  const isIdle = !current?.isActive && !isWaitingForNext
  const position = current && step && `${current.index + 1}${current.isDone ? `/${current.steps.length}` : ''}`
  return (
    <section className={isIdle ? 'caption is-idle' : 'caption'} aria-label={text.caption}>
      {position && isEmbedded && <span className="caption-number">{position}</span>}
      {position && !isEmbedded && (
        <button
          type="button"
          className="caption-number"
          aria-label={text.showAll(position)}
          data-tooltip={text.showAll(position)}
          onClick={() => showPanel('right', 'steps')}
        >
          {position}
        </button>
      )}
      <Sentence isEmbedded={isEmbedded}>{sentence()}</Sentence>
      {outage && <SkipWait outage={outage} />}
      {step && current?.isActive && <StepPacing sentence={sentence()} isEmbedded={isEmbedded} />}
      {(current || isWaitingForNext) && !isLesson && <StepButtons isEmbedded={isEmbedded} />}
    </section>
  )
}

function EventCaption({ event, isEmbedded }: { readonly event: CauseStep; readonly isEmbedded: boolean }): ReactNode {
  const text = useLazyText('steps')
  const facts = useLazyText('facts')
  const depth = usePreferences((preferences) => preferences.depth)
  const outage = useWalkthrough(({ view }) => view.outages[0])
  if (!text || !facts) return null
  return (
    <section className="caption is-idle" aria-label={text.caption}>
      <Sentence isEmbedded={isEmbedded}>{sentenceOf(event, depth, facts)}</Sentence>
      {outage && <SkipWait outage={outage} />}
      {!isEmbedded && <IconButton label={text.why} icon={<CircleHelp />} onClick={() => askWhy(event.id)} />}
    </section>
  )
}

function Sentence({ children, isEmbedded }: { readonly children: string; readonly isEmbedded: boolean }): ReactNode {
  return (
    <p className="caption-text">
      <LazyBoundary fallback={children}>
        <GlossaryText isEmbedded={isEmbedded}>{children}</GlossaryText>
      </LazyBoundary>
    </p>
  )
}

/** The latest narrated event. It expires while the cluster runs, and once a later step has been reached. */
function useFreshEvent(): CauseStep | undefined {
  const captions = useLesson((lesson) => lesson.captions)
  const event = useNarration(({ steps }) => steps.findLast(({ fact }) => !isOmittedEvent(fact, captions)))
  const stepRecord = useWalkthrough(({ view: { current } }) => current?.steps[current.index]?.record ?? 0)
  const [expired, setExpired] = useState<CauseStep>()
  const isPlaying = usePlayback(({ playing }) => playing)
  useEffect(() => {
    if (!isPlaying) return undefined
    const timer = setTimeout(() => setExpired(event), freshMs)
    return () => clearTimeout(timer)
  }, [event, isPlaying])
  return event && event !== expired && event.id > stepRecord ? event : undefined
}

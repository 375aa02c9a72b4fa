import { History } from 'lucide-react'
import { lazy, type ReactNode, useEffect, useState } from 'react'
import { followWalkthrough } from '../bridge/walkthrough.ts'
import { useLazyText } from '../i18n/lazy-text.ts'
import { useLesson } from '../state/lessons/lesson.ts'
import { isMerged, stepSentence } from '../state/narration/omitted-topics.ts'
import { useTour } from '../state/narration/tour.ts'
import { useWalkthrough } from '../state/narration/walkthrough.ts'
import { usePlayback } from '../state/time/playback.ts'
import { useStepKind } from '../state/time/step-goal.ts'
import { useDrawnParts } from '../state/views/drawn-parts.ts'
import { showPanel } from '../state/workspace.ts'
import { classNames } from '../ui/class-names.ts'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'
import { SkipWait } from './node-outage.tsx'
import { lengthOf } from './reading-time.ts'
import { SkipStory } from './skip-story.tsx'
import { StepButtons } from './step-buttons.tsx'
import { StepPacing } from './step-pacing.tsx'
import './caption.css'

const GlossaryText = lazy(async () => ({ default: (await import('./glossary-text.tsx')).GlossaryText }))

const MomentCaption = lazy(async () => ({ default: (await import('./moment-caption.tsx')).MomentCaption }))
const TourEnd = lazy(async () => ({ default: (await import('./tour-end.tsx')).TourEnd }))

const RecordCaption = lazy(async () => ({ default: (await import('./record-caption.tsx')).RecordCaption }))

const lingerMs = 6000
/** The letters that fit beside the buttons on a small laptop. */
const twoLines = 108

type Props = {
  /** In the widget, which has no panels or dialogs to link to. */
  readonly isEmbedded?: boolean
  /** Shown while there is nothing to report. */
  readonly idle?: ReactNode
  /** `idle` has instructions, and returns once a result has been read. */
  readonly yieldsToIdle?: boolean
  /** What began before this time, such as a widget's setup, is not reported. */
  readonly sinceMs?: number
  readonly onFirstLesson?: () => void
}

/** The bar below the diagram: the current step, and then the result for as long as it holds. Screen readers get both from the live log. */
export function Caption({
  isEmbedded = false,
  idle = null,
  yieldsToIdle = false,
  sinceMs = 0,
  onFirstLesson,
}: Props): ReactNode {
  useEffect(followWalkthrough, [])
  const isPlaying = usePlayback(({ playing }) => playing)
  const { current, isStarting, outages } = useWalkthrough(({ view }) => view)
  const isWaitingForNext = isStarting && !isPlaying
  const isByMessage = useStepKind(({ kind }) => kind !== 'walkthrough') && !isPlaying
  // What a lesson's earlier step or a figure's setup began is no longer the subject.
  const isOld = (current?.steps[0]?.atMs ?? 0) < sinceMs && !current?.isSpotlit
  const hasLingered = useHasLingered(
    yieldsToIdle && isPlaying && current && !current.isActive ? `${current.id} ${current.index}` : undefined,
  )
  const hasStep = current !== undefined && current.index >= 0 && !current.isStale && !isOld && !hasLingered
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
  if (isByMessage && !isEmbedded && !isWaitingForNext)
    return (
      <LazyBoundary fallback={idle}>
        <RecordCaption idle={idle} />
      </LazyBoundary>
    )
  const hasNothingToSay = !hasStep && !(isWaitingForNext && mode === 'none')
  if (hasNothingToSay && outages.length === 0) return idle
  return <StepCaption isEmbedded={isEmbedded} isWaitingForNext={isWaitingForNext && mode === 'none'} />
}

function StepCaption(props: { readonly isEmbedded: boolean; readonly isWaitingForNext: boolean }): ReactNode {
  const { isEmbedded, isWaitingForNext } = props
  const text = useLazyText('steps')
  const { view, notice } = useWalkthrough()
  const isLesson = useLesson(({ mode }) => mode !== 'none')
  const captions = useLesson((lesson) => lesson.captions)
  const isTrailing = usePlayback((playback) => playback.isTrailing)
  const parts = useDrawnParts()
  if (!text) return null
  const { current, outages } = view
  const captioned = (end?: number) => current?.steps.slice(0, end).filter((one) => !isMerged(one, parts)) ?? []
  const passed = captioned((current?.index ?? 0) + 1)
  const step = isWaitingForNext ? undefined : passed.at(-1)
  const isOtherTopic = isWaitingForNext || (current?.isActive && current.kind !== 'node-failure')
  const outage = isOtherTopic ? undefined : (outages.find(({ node }) => node === current?.subject) ?? outages[0])
  const sentence = (): string => {
    if (notice) return text[notice]
    if (isWaitingForNext) return text.starting
    if (step && current?.isActive) return stepSentence(step, text, captions, parts)
    if (outage) return text.outage.summary(outage.node, text.outage.actual[outage.actual], outage.reported)
    return step ? stepSentence(step, text, captions, parts) : ''
  }
  const isIdle = !current?.isActive && !isWaitingForNext
  const position = current && step && `${passed.length}${current.isDone ? `/${captioned().length}` : ''}`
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
      {isTrailing && !isEmbedded && (
        <span className="caption-behind" data-tooltip={text.behindHint}>
          <History aria-hidden="true" />
          {text.behind}
        </span>
      )}
      <Sentence isEmbedded={isEmbedded}>{sentence()}</Sentence>
      {outage && <SkipWait outage={outage} />}
      {step && current?.isActive && (
        <StepPacing sentence={sentence()} isMerged={step !== current.steps[current.index]} isEmbedded={isEmbedded} />
      )}
      {(isTrailing || (current?.isActive && current.isPaced)) && !isEmbedded && <SkipStory />}
      {(current || isWaitingForNext) && !isLesson && <StepButtons isEmbedded={isEmbedded} />}
    </section>
  )
}

function Sentence({ children, isEmbedded }: { readonly children: string; readonly isEmbedded: boolean }): ReactNode {
  return (
    <p className={classNames('caption-text', lengthOf(children) > twoLines && 'is-long')}>
      <LazyBoundary fallback={children}>
        <GlossaryText isEmbedded={isEmbedded}>{children}</GlossaryText>
      </LazyBoundary>
    </p>
  )
}

/** Whether `key` has stayed the same for `lingerMs`. */
function useHasLingered(key: string | undefined): boolean {
  const [lingered, setLingered] = useState<string>()
  useEffect(() => {
    if (key === undefined) return undefined
    const timer = setTimeout(() => setLingered(key), lingerMs)
    return () => clearTimeout(timer)
  }, [key])
  return key !== undefined && key === lingered
}

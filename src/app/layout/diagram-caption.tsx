import { lazy, type ReactNode, useState } from 'react'
import { applyActiveFile } from '../../features/manifest-editor/apply/apply-results.ts'
import { openExample } from '../../features/manifest-editor/examples.ts'
import { lessonFrameText } from '../../i18n/core/lesson-frame.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster/cluster-store.ts'
import { buffers } from '../../state/files/buffers.ts'
import { useEditor } from '../../state/input/editor.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { useStory } from '../../state/narration/story.ts'
import { useTour } from '../../state/narration/tour.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { useStepKind } from '../../state/time/step-goal.ts'
import { usePictureMode } from '../../state/views/picture-mode.ts'
import { useShownView } from '../../state/views/shown-view.ts'
import { shopFile, useWelcome } from '../../state/welcome.ts'
import { openOverlay } from '../../state/workspace.ts'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'

const Caption = lazy(async () => ({ default: (await import('../../explain/caption.tsx')).Caption }))
const OutcomeCaption = lazy(async () => ({
  default: (await import('../../explain/problems/outcome-caption.tsx')).OutcomeCaption,
}))
const ImpactCaption = lazy(async () => ({ default: (await import('../../explain/impact-caption.tsx')).ImpactCaption }))
const PastCaption = lazy(async () => ({ default: (await import('../../explain/past-caption.tsx')).PastCaption }))
const Invitation = lazy(async () => ({ default: (await import('../../features/tour/invitation.tsx')).Invitation }))
const SetupCaption = lazy(async () => ({
  default: (await import('../../explain/setup/setup-caption.tsx')).SetupCaption,
}))
const PictureFooter = lazy(async () => ({
  default: (await import('../../features/picture/picture-footer.tsx')).PictureFooter,
}))
const Welcome = lazy(async () => ({ default: (await import('../../features/tour/welcome.tsx')).Welcome }))
const Tour = lazy(async () => ({ default: (await import('../../features/tour/tour.tsx')).Tour }))

/** The content of the bar below the diagram. */
export function DiagramCaption(): ReactNode {
  const isTouring = useTour(({ isOpen }) => isOpen)
  const isWelcome = useWelcome(({ stage }) => stage !== 'none')
  const isPast = usePlayback((playback) => playback.isPast)
  const booted = usePlayback((playback) => playback.booted)
  const names = useCluster(({ machineNames }) => machineNames)
  const hasBareMachines = names.some((name) => currentCluster().machines.get(name)?.image)
  const hasSuggestions = useCan('seeSuggestions')
  const stepStartMs = useLesson((lesson) => lesson.stepStartMs)
  const hint = hasSuggestions ? <Invitation /> : <LessonHint />
  // A lesson has its own instructions, and the next set-up command would give its answers away.
  const idle = hasBareMachines && hasSuggestions ? <SetupCaption>{hint}</SetupCaption> : hint
  // A picture has nothing to click, so it gets the widget's wording and no invitations.
  const isPicture = usePictureMode(({ isOn }) => isOn)
  // The story is polled, so a result that a problem has replaced would return for a moment once the problem is fixed.
  const [replacedMs, setReplacedMs] = useState<number>()
  const steps = isPicture ? (
    <Caption isEmbedded />
  ) : (
    <Caption
      idle={isPast ? <PastCaption /> : booted && idle}
      yieldsToIdle={hasBareMachines && hasSuggestions}
      sinceMs={stepStartMs}
      replacedMs={isPast ? undefined : replacedMs}
      onFirstLesson={openFirstLesson}
    />
  )
  const outcome = useOutcome(isPast && !isPicture)
  const result =
    outcome === 'none' || !hasSuggestions ? (
      steps
    ) : (
      <LazyBoundary fallback={steps}>
        <OutcomeCaption isAlways={outcome === 'always'} onReplace={setReplacedMs}>
          {steps}
        </OutcomeCaption>
      </LazyBoundary>
    )
  const hasHistory = useStory(({ view }) => view.lists.length > 0)
  const hasTraffic = useCluster(({ entry }) => Boolean(entry))
  const isIdle = useIsIdle(isPast && !isPicture)
  const isQuiet = useIsIdle(isPast && !isPicture, true)
  const caption =
    hasSuggestions && (hasHistory || hasTraffic) ? (
      <LazyBoundary fallback={result}>
        <ImpactCaption isWanted={isIdle} showsResult={isQuiet}>
          {result}
        </ImpactCaption>
      </LazyBoundary>
    ) : (
      result
    )
  if (isPicture)
    return (
      <LazyBoundary>
        <PictureFooter>{caption}</PictureFooter>
      </LazyBoundary>
    )
  const welcome = (
    <Welcome onEmptyCluster={() => openOverlay('new-cluster')} onFirstPuzzle={openFirstPuzzle}>
      {caption}
    </Welcome>
  )
  return (
    <LazyBoundary>
      {isTouring ? <Tour onDeploy={deployExample} onFirstLesson={openFirstLesson} /> : isWelcome ? welcome : caption}
    </LazyBoundary>
  )
}

/** An application has no steps, so the caption sums it up. After the steps of one workload, it does so if there is a problem. */
function useOutcome(isPast: boolean): 'none' | 'problems' | 'always' {
  const hasApplied = useEditor(({ applied }) => applied !== undefined)
  const isOnMap = useShownView(({ name }) => /^app(:|$)/.test(name))
  const isIdle = useIsIdle(isPast)
  return useStory(({ view: { command, application } }) => {
    if (!isIdle) return 'none'
    // What a command has read stands in the terminal, so its caption gives way to a diagnosis.
    if (command?.step) return command.step.key.startsWith('read-') ? 'problems' : 'none'
    if (command && !isOnMap) return 'problems'
    if (isOnMap || application) return 'always'
    return hasApplied ? 'problems' : 'none'
  })
}

/** No step, message or node outage needs the caption. */
function useIsIdle(isPast: boolean, ignoresOutages = false): boolean {
  const isPlaying = usePlayback(({ playing }) => playing)
  const isByMessage = useStepKind(({ kind }) => kind !== 'story') && !isPlaying
  const isTold = useStory(
    ({ view }) => view.current?.isActive || view.isStarting || (!ignoresOutages && view.outages.length > 0),
  )
  return !isTold && !isByMessage && !isPast
}

function openFirstPuzzle(): void {
  void import('../lessons.ts').then(({ startFirstPuzzle }) => startFirstPuzzle())
}

function openFirstLesson(): void {
  void import('../lessons.ts').then(({ startFirstLesson }) => startFirstLesson())
}

/** Applies the example that the editor shows, so that the cluster and the editor agree. */
async function deployExample(): Promise<void> {
  const { files, active } = buffers.store.getState()
  const isShop = files.some(({ id, example, kept }) => id === active && example === shopFile && !kept)
  if (!isShop) await openExample('hello-web.yaml')
  await applyActiveFile(false)
}

function LessonHint(): ReactNode {
  const text = useText(lessonFrameText)
  const isOff = useLesson(({ captions }) => captions?.isShown === false)
  return (
    <div className="caption is-idle">
      <p className="caption-text is-hint">{!isOff && text.hint}</p>
    </div>
  )
}

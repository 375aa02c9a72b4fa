import { lazy, type ReactNode } from 'react'
import { useText } from '../i18n/text.ts'
import { currentCluster, useCluster } from '../state/cluster-store.ts'
import { useLesson } from '../state/lesson.ts'
import { usePlayback } from '../state/playback.ts'
import { useTour } from '../state/tour.ts'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'

const Caption = lazy(async () => ({ default: (await import('../explain/caption.tsx')).Caption }))
const Invitation = lazy(async () => ({ default: (await import('../features/tour/invitation.tsx')).Invitation }))
const SetupCaption = lazy(async () => ({ default: (await import('../explain/setup/setup-caption.tsx')).SetupCaption }))
const Tour = lazy(async () => ({ default: (await import('../features/tour/tour.tsx')).Tour }))

/** The content of the bar below the diagram. */
export function DiagramCaption(): ReactNode {
  const isTouring = useTour(({ isOpen }) => isOpen)
  const booted = usePlayback((playback) => playback.booted)
  const names = useCluster(({ machineNames }) => machineNames)
  const hasBareMachines = names.some((name) => currentCluster().machines.get(name)?.image)
  const isLesson = useLesson(({ mode }) => mode !== 'none')
  const hint = isLesson ? <LessonHint /> : <Invitation />
  const idle = hasBareMachines ? <SetupCaption>{hint}</SetupCaption> : hint
  return <LazyBoundary>{isTouring ? <Tour /> : <Caption idle={booted && idle} />}</LazyBoundary>
}

function LessonHint(): ReactNode {
  const text = useText('lessonFrame')
  const isPast = usePlayback((playback) => playback.isPast)
  return (
    <div className="caption">
      <p className="caption-text is-hint">{isPast ? text.replaying : text.hint}</p>
    </div>
  )
}

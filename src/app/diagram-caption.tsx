import { lazy, type ReactNode } from 'react'
import { usePlayback } from '../state/playback.ts'
import { useTour } from '../state/tour.ts'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'

const Caption = lazy(async () => ({ default: (await import('../explain/caption.tsx')).Caption }))
const Invitation = lazy(async () => ({ default: (await import('../features/tour/invitation.tsx')).Invitation }))
const Tour = lazy(async () => ({ default: (await import('../features/tour/tour.tsx')).Tour }))

/** The content of the bar below the diagram. */
export function DiagramCaption(): ReactNode {
  const isTouring = useTour(({ isOpen }) => isOpen)
  const booted = usePlayback((playback) => playback.booted)
  return <LazyBoundary>{isTouring ? <Tour /> : <Caption idle={booted && <Invitation />} />}</LazyBoundary>
}

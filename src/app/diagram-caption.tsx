import { lazy, Suspense } from 'react'

const Caption = lazy(async () => ({ default: (await import('../explain/caption.tsx')).Caption }))

/** The content of the bar below the diagram. */
export function DiagramCaption() {
  return (
    <Suspense>
      <Caption />
    </Suspense>
  )
}

import { type ReactNode, useEffect, useImperativeHandle, useState } from 'react'
import type { Surface, SurfaceProps } from './surface.ts'
import { moveViewport } from './viewport.ts'

let loaded: Surface | undefined

/**
 * React Flow is large, so it downloads while the cluster boots and not before.
 * Suspense would hold the cards back for up to 300 ms, even when it is cached.
 */
export function LazyFlowSurface(props: SurfaceProps): ReactNode {
  const [Shown, setShown] = useState(() => loaded ?? EmptySurface)
  useEffect(() => {
    import('./flow-surface.tsx').then(
      ({ FlowSurface }) => {
        loaded = FlowSurface
        setShown(() => FlowSurface)
      },
      // An error boundary catches only what a render throws.
      (error: unknown) =>
        setShown(() => {
          throw error
        }),
    )
  }, [])
  return <Shown {...props} />
}

/** Follows the camera, so that React Flow starts in the right place. */
function EmptySurface({ handle }: SurfaceProps): ReactNode {
  useImperativeHandle(handle, () => ({ moveTo: moveViewport }))
  return null
}

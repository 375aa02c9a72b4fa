import type { ReactNode } from 'react'
import type { Size } from '../layout/geometry.ts'

/** The kit's shapes behind a card's words. */
export function Drawing({
  size: { width, height },
  children,
}: {
  readonly size: Size
  readonly children: ReactNode
}): ReactNode {
  return (
    <svg className="card-drawing" width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {children}
    </svg>
  )
}

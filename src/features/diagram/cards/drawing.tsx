import type { ReactNode } from 'react'
import { wordFonts } from '#common/drawing/text-width.ts'
import type { Size } from '../layout/geometry.ts'

/** The kit's shapes behind a card's words. The font is an attribute, because a saved picture has no style sheet. */
export function Drawing({
  size: { width, height },
  children,
}: {
  readonly size: Size
  readonly children: ReactNode
}): ReactNode {
  return (
    <svg
      className="card-drawing"
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      fontFamily={wordFonts}
      role="none"
    >
      {children}
    </svg>
  )
}

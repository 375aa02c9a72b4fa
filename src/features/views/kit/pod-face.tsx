import type { ComponentProps, ReactNode } from 'react'
import { CardButton } from '#src/ui/card-button.tsx'
import { classNames } from '#src/ui/class-names.ts'
import { Glyph } from '#src/ui/glyph.tsx'
import './pod-face.css'

type Props = Omit<ComponentProps<'button'>, 'name' | 'color'> & {
  /** A `PodLook`, or `orphan`. */
  readonly look: string
  /** Name and status, name only, or sign only. */
  readonly detail: 'words' | 'word' | 'glyph'
  /** The workload's color; undefined for a system pod. */
  readonly color: number | undefined
  /** If room is short, the stem is cut and the ending stays. */
  readonly name: readonly [stem: string, ending: string]
  /** The path of the status sign. */
  readonly sign: string | undefined
  readonly status: ReactNode
  readonly restarts: number
}

/** A pod in a view that is not a scene. The color shows its workload; the outline, sign and text show its state. `children` are further lines. */
export function PodFace({ look, detail, color, name, sign, status, restarts, children, ...button }: Props): ReactNode {
  const glyph = sign && <Glyph className="pod-glyph" path={sign} />
  const hasName = detail === 'words' || detail === 'word'
  const hasRestarts = restarts > 0
  return (
    <CardButton
      {...button}
      hasText={hasName || hasRestarts}
      className={classNames(`pod-tile look-${look} detail-${detail}`, button.className)}
      style={{ ...button.style, ['--owner' as string]: `var(--owner-${color ?? 'system'})` }}
    >
      {(detail === 'word' || detail === 'glyph') && glyph}
      {hasName && (
        <span className="pod-words">
          <span className="pod-name">
            <span>{name[0]}</span>
            <span>{name[1]}</span>
          </span>{' '}
          {detail === 'words' && (
            <span className="pod-state">
              {glyph}
              <span className="pod-status">{status}</span>
            </span>
          )}{' '}
          {children}
        </span>
      )}
      {hasRestarts && <span className="pod-restarts card-label">↻{restarts}</span>}
    </CardButton>
  )
}

/** @jsxRuntime automatic */
import type { ReactNode } from 'react'
import type { Box } from '../drawing.ts'
import { bottomOf, centerOf, rightOf } from '../scene/layout.ts'
import type { Container, Pod } from '../scene/scene.ts'
import { textWidth } from '../text-width.ts'
import { absent, color, hueColors, solid, toneColors } from './paints.ts'
import { Caption, fonts, Text } from './text.tsx'

export type ContainerProps = {
  readonly container: Container
  readonly pod: Pick<Pod, 'hue' | 'isEarlierRevision' | 'containers'>
  readonly box: Box
  /** Other words will stand on it, or its own would be too small. */
  readonly isBlank?: boolean | undefined
}

const ribGap = 6

/** A ribbed box. It is dashed until it runs, and cracked after a crash. */
export function ContainerShape({
  container: { name, image, role, phase, state },
  pod,
  box,
  isBlank,
}: ContainerProps): ReactNode {
  const center = centerOf(box)
  const own = hueColors(phase === 'completed' ? undefined : pod.hue)
  const isMuted = pod.isEarlierRevision || phase === 'completed'
  const ink =
    phase === 'crashed'
      ? 'danger'
      : phase === 'waiting'
        ? toneColors[state?.tone ?? 'waits']
        : isMuted
          ? 'ink'
          : own.ink
  const room = box.width - (phase === 'crashed' ? 28 : 8)
  const hasNotes = box.height >= 35
  // Without its registry and its digest.
  const shortImage = image.replace(/@.*/, '').replace(/.*\//, '')
  const fitsTag = textWidth(shortImage, fonts.word) <= room || room > 60
  const title =
    !hasNotes && phase !== 'running' && state?.word ? state.word : fitsTag ? shortImage : shortImage.replace(/:.*/, '')
  const isNamed = role !== undefined || pod.containers.length > 1 || box.height >= 56
  const notes = hasNotes ? [state?.word ?? '', isNamed ? [role, name].filter(Boolean).join(' ') : ''] : []
  const hasText = !isBlank && box.height >= 14 && room >= 28
  const titleWidth = textWidth(title, box.height >= 22 ? fonts.name : fonts.word)
  const roleWidth = textWidth(`${role} `, fonts.note) + 2
  const indent = hasText && role && !hasNotes && box.height >= 26 && roleWidth + titleWidth + 24 <= room ? roleWidth : 0
  const textRoom = hasText ? Math.max(indent + titleWidth, ...notes.map((note) => textWidth(note, fonts.note))) + 10 : 0
  const margin = Math.min(6, box.height / 4)
  const ribs = Array.from(
    { length: Math.max(0, Math.floor((box.width - textRoom) / 2 / ribGap)) },
    (_, at) => (at + 1) * ribGap,
  )
    .flatMap((offset) => [box.x + offset, rightOf(box) - offset])
    .map((x) => `M${x} ${box.y + margin}V${bottomOf(box) - margin}`)
  const third = box.height / 3
  return (
    <>
      {phase === 'waiting' ? (
        <rect {...box} rx={2} {...absent(state?.tone ?? 'waits')} />
      ) : (
        <>
          <rect
            {...box}
            rx={2}
            {...(phase === 'crashed'
              ? solid('danger-soft', 'danger')
              : { fill: color(own.fill), fillOpacity: isMuted ? 0.3 : 1 })}
          />
          {ribs.length > 0 && <path d={ribs.join('')} {...solid(undefined, ink)} opacity={0.25} />}
        </>
      )}
      {phase === 'running' && box.height >= 20 && (
        <rect {...box} y={bottomOf(box) - 2.5} height={2.5} rx={1} fill={color('cargo-ink')} opacity={0.25} />
      )}
      {phase === 'crashed' && (
        <path d={`M${box.x + 11} ${box.y}l-5 ${third}l6 ${third}l-5 ${third}`} {...solid(undefined, 'danger', 2)} />
      )}
      <Text x={center.x - (indent + titleWidth) / 2} y={center.y} room={indent} ink={ink}>
        {role ?? ''}
      </Text>
      {hasText && (
        <Caption
          x={center.x + indent / 2}
          y={center.y - (box.height >= 20 ? 1 : 0.3)}
          room={room}
          height={box.height}
          anchor="middle"
          name={title}
          notes={notes}
          ink={ink}
        />
      )}
    </>
  )
}

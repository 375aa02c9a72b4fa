/** @jsxRuntime automatic */
import type { ReactNode } from 'react'
import { bottomOf, centerOf, type Placed } from '../scene/layout.ts'
import type { Group, Image, People, Rule } from '../scene/scene.ts'
import { BarShape } from './bar-shape.tsx'
import { Badge, CardShape, DiskTag, ObjectTag, PodTag } from './card-shape.tsx'
import { ChartShape } from './chart-shape.tsx'
import { CheckShape } from './check-shape.tsx'
import { ComponentShape } from './component-shape.tsx'
import { ContainerDetailShape } from './container-detail-shape.tsx'
import { DiskShape } from './disk-shape.tsx'
import { peopleIcon } from './icons.ts'
import { Diamond } from './line-shape.tsx'
import { MachineShape } from './machine-shape.tsx'
import { NoteShape } from './note-shape.tsx'
import { ObjectShape } from './object-shape.tsx'
import { absent, color, dotted, hueColors, solid } from './paints.ts'
import { PlateShape } from './plate-shape.tsx'
import { PodShape } from './pod-shape.tsx'
import { Caption, Icon, noteHeight, Text } from './text.tsx'
import { TextBlockShape } from './text-block-shape.tsx'
import { TimelineShape } from './timeline-shape.tsx'

/** Draws an element. Each type has the same silhouette in every picture. */
export function Shape({ element, box }: Placed): ReactNode {
  switch (element.type) {
    case 'machine':
      return <MachineShape element={element} box={box} />
    case 'component':
      return <ComponentShape element={element} box={box} />
    case 'object':
      return element.tag === undefined ? (
        <ObjectShape element={element} box={box} />
      ) : (
        <ObjectTag element={element} box={box} />
      )
    case 'pod':
      return element.tag === undefined ? (
        <PodShape element={element} box={box} />
      ) : (
        <PodTag element={element} box={box} />
      )
    case 'container':
      return <ContainerDetailShape element={element} box={box} />
    case 'disk':
      return element.tag === undefined ? (
        <DiskShape element={element} box={box} />
      ) : (
        <DiskTag element={element} box={box} />
      )
    case 'timeline':
      return <TimelineShape element={element} box={box} />
    case 'chart':
      return <ChartShape element={element} box={box} />
    case 'text':
      return <TextBlockShape element={element} box={box} />
    case 'check':
      return <CheckShape element={element} box={box} />
    case 'bar':
      return <BarShape element={element} box={box} />
    case 'note':
      return element.isBadge ? <Badge element={element} box={box} /> : <NoteShape element={element} box={box} />
    case 'group':
      if (element.plate) return <PlateShape plate={element.plate} box={box} />
      return element.card ? <CardShape element={element} box={box} /> : <GroupShape element={element} box={box} />
    default:
      return <Emblem element={element} box={box} />
  }
}

function GroupShape({ element: { footer = [] }, box }: Placed<Group>): ReactNode {
  return (
    <>
      <rect {...box} rx={10} {...dotted} />
      {footer.map((line, at) => (
        <Text
          key={line}
          x={centerOf(box).x}
          y={bottomOf(box) + 5 - (footer.length - at) * noteHeight}
          maxWidth={box.width - 8}
          anchor="middle"
        >
          {line}
        </Text>
      ))}
    </>
  )
}

/** A sign in the square at the left of the box, with its words beside it. */
function Emblem({ element, box }: Placed<People | Rule | Image>): ReactNode {
  const half = box.height / 2
  const [x, y] = [box.x + half, box.y + half]
  const { health = 'ended', word = '' } = element.state ?? {}
  const diamond = (middle: number, rise: number): string =>
    `M${box.x} ${middle}l${half} ${-rise}l${half} ${rise}l${-half} ${rise}Z`
  return (
    <>
      {element.type === 'people' && <Icon x={x} y={y} path={peopleIcon} size={box.height} ink="ink" weight={2} />}
      {element.type === 'rule' && (
        <Diamond x={x} y={y} radius={half} health={element.state?.health} isAbsent={element.isAbsent} />
      )}
      {element.type === 'image' &&
        [1, 0, -1].map((layer) => (
          <path
            key={layer}
            d={diamond(y + (layer * half) / 2, half / 2)}
            {...(element.isAbsent
              ? { ...absent(health), fill: color('panel') }
              : solid(hueColors(element.hue).fill, 'card'))}
          />
        ))}
      <Caption
        x={x + half + 8}
        y={y}
        maxWidth={box.width - box.height - 8}
        height={box.height}
        name={element.name}
        notes={[word, ...(element.facts ?? [])]}
      />
    </>
  )
}

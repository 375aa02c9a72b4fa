/** @jsxRuntime automatic */
import type { ReactNode } from 'react'
import type { Box } from '../drawing.ts'
import { bottomOf, centerOf, inset, type Placed, rightOf } from '../scene/layout.ts'
import type { Machine } from '../scene/scene.ts'
import { textWidth } from '../text-width.ts'
import { absent, color, softColors, solid } from './paints.ts'
import { fonts, StateMark, stateWidth, Text } from './text.tsx'

const plinthHeight = 28

/** A hull's deck is the top of its box. A building and a laptop hold what runs in them, above their name. */
export function MachineShape({ thing, box }: Placed<Machine>): ReactNode {
  const { x, y, width, height } = box
  const [right, bottom] = [rightOf(box), bottomOf(box)]
  const material = thing.isAbsent ? absent(thing.state?.tone) : solid('hull', 'hull')
  const wall = thing.isAbsent ? material : solid('wall', 'hull')
  const plinth = { x, y: bottom - plinthHeight, width, height: plinthHeight }
  if (thing.form === 'hull') {
    const rake = Math.min(height * 0.7, 34)
    const deck = `M${x} ${y}H${right - 20}l7 -7H${right}`
    const keel = `Q${right - rake * 0.25} ${y + height * 0.6} ${right - rake} ${bottom}H${x + rake * 0.5}Q${x + 1} ${y + height * 0.7} ${x} ${y}Z`
    return (
      <>
        <path d={deck + keel} {...material} />
        {!thing.isAbsent && (
          <path d={`M${x + 2} ${y + 3.5}H${right - 19}l7 -7h9`} {...solid(undefined, 'hull-ink', 1)} opacity={0.3} />
        )}
        <Nameplate
          thing={thing}
          box={{
            x: x + 14,
            y: Math.max(y + 3, bottom - 40),
            width: width - 16 - rake * 0.7,
            height: Math.min(height - 3, 40),
          }}
        />
      </>
    )
  }
  const isBuilding = thing.form === 'building'
  const base = isBuilding
    ? `M${x + 6} ${plinth.y}H${right - 6}V${bottom}H${x + 6}Z`
    : `M${x + 6} ${plinth.y}H${right - 6}L${right} ${bottom}H${x}Z`
  return (
    <>
      <rect {...inset(box, isBuilding ? 6 : 8, 8)} rx={isBuilding ? 0 : 6} {...wall} />
      {isBuilding && <path d={`M${x + 14} ${y}H${right - 14}L${right} ${y + 10}H${x}Z`} {...material} />}
      <path d={base} {...material} />
      <Nameplate thing={thing} box={inset(plinth, 16, 0)} />
    </>
  )
}

function Nameplate({
  thing: { noun, name, state, isAbsent },
  box,
}: {
  readonly thing: Machine
  readonly box: Box
}): ReactNode {
  const [{ y }, ink] = [centerOf(box), isAbsent ? 'ink-2' : 'hull-ink'] as const
  const stateRoom = box.width - textWidth(name, fonts.word) - 18
  const badge = state ? stateWidth(state, stateRoom) + 12 : 0
  const room = box.width - (badge && badge + 6)
  const font = textWidth(name, fonts.name) <= room ? fonts.name : fonts.word
  const nounWidth = textWidth(`${noun} `, { size: font.size })
  const indent = noun && nounWidth + textWidth(name, font) <= room ? nounWidth : 0
  return (
    <>
      <Text x={box.x} y={y} room={indent} font={{ size: font.size }} ink={ink}>
        {noun}
      </Text>
      <Text x={box.x + indent} y={y} room={room - indent} font={font} ink={ink} isName>
        {name}
      </Text>
      {state && (
        <rect
          x={rightOf(box) - badge}
          y={y - 9}
          width={badge}
          height={18}
          rx={3}
          fill={color(softColors[state.tone])}
        />
      )}
      <StateMark x={rightOf(box) - 6} y={y} state={state} room={stateRoom} />
    </>
  )
}

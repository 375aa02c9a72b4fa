import { memo } from 'react'
import { useText } from '../../../i18n/text.ts'
import { move, type PlacedMachine, shorePrograms } from '../layout/layout.ts'
import { stableBox } from '../layout/stable-box.ts'
import { ComponentCard } from './component-card.tsx'

/** The people outside who use what runs in the cluster. */
export const Visitors = memo(function Visitors({ placed }: { readonly placed: PlacedMachine }) {
  const text = useText('diagram')
  const program = shorePrograms.visitors
  return (
    <ComponentCard
      machine={placed.name}
      name={program}
      title={text.visitors}
      box={stableBox(move(placed.hold, { x: -placed.x, y: -placed.y }))}
      size="small"
    />
  )
})

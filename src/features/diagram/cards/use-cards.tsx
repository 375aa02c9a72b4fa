import { type ReactNode, useMemo } from 'react'
import type { CardBox, Layout, PlacedMachine } from '../layout/model.ts'
import type { Card } from '../viewport/surface.ts'
import { CardFrame } from './card-frame.tsx'
import { ZoneCard } from './lazy-cards.tsx'
import { ClientsCard } from './machines/clients-card.tsx'
import { ControlPlaneCard } from './machines/control-plane-card.tsx'
import { ExternalCard } from './machines/external-card.tsx'
import { WorkerCard } from './machines/worker-card.tsx'
import { ObjectList } from './objects/object-list.tsx'
import { UnscheduledCard } from './objects/unscheduled-card.tsx'

/** A box belongs to one layout. Reusing its card keeps the others from rendering when a worker scrolls into view. */
const cache = new WeakMap<CardBox, Card>()

export function useCards(
  layout: Layout,
  machines: readonly PlacedMachine[],
  extraCards?: (layout: Layout) => readonly Card[],
): readonly Card[] {
  return useMemo(
    () => (layout.machines.size === 0 ? [] : [...cardsOf(layout, machines), ...(extraCards?.(layout) ?? [])]),
    [layout, machines, extraCards],
  )
}

function cardsOf(layout: Layout, machines: readonly PlacedMachine[]): readonly Card[] {
  const card = (id: string, box: CardBox, inside: ReactNode, machine?: string): Card => {
    const content = (
      <CardFrame layout={layout} box={box}>
        {inside}
      </CardFrame>
    )
    const result = cache.get(box) ?? { id, box, content, ...(machine !== undefined && { machine }) }
    cache.set(box, result)
    return result
  }
  const { zones, unscheduled, objects } = layout
  const cards = zones.map((zone) => card(`zone:${zone.name}`, zone, <ZoneCard zone={zone} />))
  for (const placed of machines) {
    const { name, role } = placed
    const NodeCard = role === 'worker' ? WorkerCard : role === 'control-plane' ? ControlPlaneCard : undefined
    const id = `machine:${name}`
    cards.push(
      NodeCard
        ? card(id, placed, <NodeCard placed={placed} />, name)
        : card(id, placed, role === 'visitors' ? <ClientsCard placed={placed} /> : <ExternalCard placed={placed} />),
    )
  }
  if (objects) cards.push(card('objects', objects, <ObjectList card={objects} />))
  // Last, because its counts of reasons overlap the card below.
  if (unscheduled) cards.push(card('unscheduled', unscheduled, <UnscheduledCard podArea={unscheduled.podArea} />))
  return cards
}

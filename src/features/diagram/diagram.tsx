import { type ComponentType, lazy, type MouseEvent, type ReactNode, Suspense, useMemo, useRef, useState } from 'react'
import type { MachineRole } from '../../../workers/contract.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster-store.ts'
import { usePlayback } from '../../state/playback.ts'
import { inspectTarget, select, useSelection } from '../../state/selection.ts'
import { usePlayedVerdict } from '../../state/verdict.ts'
import { Backdrop } from './canvas/backdrop.tsx'
import type { Drawn } from './canvas/messages/draw-messages.ts'
import { MessageLayer } from './canvas/messages/message-layer.tsx'
import { cellIndexAt, cellsOf } from './canvas/pod-cells.ts'
import { cargoOf } from './layout/groups.ts'
import type { Layout, PlacedMachine, Rect } from './layout/layout.ts'
import { thingsOf } from './layout/scene.ts'
import { useLayout } from './layout/use-layout.ts'
import { Station } from './nodes/control-plane-card.tsx'
import { Shore } from './nodes/external-card.tsx'
import { ServicesQuay } from './nodes/objects/service-list.tsx'
import { Anchorage } from './nodes/unscheduled-card.tsx'
import { Visitors } from './nodes/visitors.tsx'
import { Ship } from './nodes/worker-card.tsx'
import { ZoneCard } from './nodes/zone-card.tsx'
import { DiagramTools } from './overlays/diagram-tools.tsx'
import { useLitServices, usePointed } from './overlays/use-highlighted-services.ts'
import { farZoom, useIsFar } from './viewport/detail.ts'
import type { Card, Steer, Surface } from './viewport/surface.ts'
import { useCamera } from './viewport/use-camera.ts'
import { targetOf, useKeyboard } from './viewport/use-keyboard.ts'
import { largeFleet, useMachinesInSight, useOneByOne } from './viewport/visible-machines.ts'
import './diagram.css'

const machineCards: Readonly<Record<MachineRole, ComponentType<{ readonly placed: PlacedMachine }>>> = {
  worker: Ship,
  'control-plane': Station,
  laptop: Shore,
  registry: Shore,
  cloud: Shore,
  'load-balancer': Shore,
  visitors: Visitors,
  etcd: Shore,
}

/** How near the pointer must be to a message to hit it, in px. */
const hitPx = 16
const slowRate = 0.2

const VerdictLayer = lazy(async () => ({ default: (await import('./overlays/verdict-layer.tsx')).VerdictLayer }))
const GroupKey = lazy(async () => ({ default: (await import('./overlays/group-key.tsx')).GroupKey }))
const BandLayer = lazy(async () => ({ default: (await import('./canvas/band-layer.tsx')).BandLayer }))
const EndpointMarks = lazy(async () => ({ default: (await import('./overlays/endpoint-marks.tsx')).EndpointMarks }))
const CrowdLayer = lazy(async () => ({ default: (await import('./canvas/overview-layer.tsx')).CrowdLayer }))

/** The cluster as a chart: machines with their programs and pods, and the messages between them. */
export function Diagram({
  surface: Surface,
  corner,
  caption,
  view = 'cluster',
}: {
  readonly surface: Surface
  readonly view?: 'cluster' | 'architecture'
  readonly caption?: ReactNode
  readonly corner?: ReactNode
}) {
  const text = useText('diagram')
  const root = useRef<HTMLDivElement>(null)
  const drawn = useRef<readonly Drawn[]>([])
  const layout = useLayout(root)
  const machines = useMachinesInSight(layout, root)
  const shown = useOneByOne(layout, machines)
  const cards = useMemo(() => cardsOf(layout, shown), [layout, shown])
  const steer = useRef<Steer>(null)
  const camera = useCamera(layout, root, steer)
  const [active, setActive] = useState('')
  const onKeyDown = useKeyboard(layout, active, setActive, camera)
  const hasStarted = layout.machines.size > 0
  const isFar = useIsFar()
  const services = useLitServices()
  const onPointerOver = usePointed(active)
  const hasVerdict = usePlayedVerdict((state) => state.played !== undefined)
  const onClickCapture = (event: MouseEvent) => {
    const box = root.current?.getBoundingClientRect()
    if (!box) return
    const at = camera.toChart(event.clientX - box.left, event.clientY - box.top)
    const hit = messageAt(event, drawn.current, at)
    const cell = hit === undefined && at.zoom < farZoom ? cellAt(layout, at) : undefined
    if (hit === undefined && !cell) return
    event.stopPropagation()
    inspectTarget(cell ? targetOf(cell) : { type: 'message', id: hit ?? 0 })
  }
  return (
    <div
      id="diagram"
      ref={root}
      className={`diagram is-${layout.variant}`}
      role="application"
      aria-label={`${text.name}. ${text.howTo}`}
      aria-activedescendant={active || undefined}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: an application widget with one tab stop, moved in by arrow keys.
      tabIndex={0}
      onKeyDown={onKeyDown}
      onClickCapture={onClickCapture}
      onPointerOver={onPointerOver}
      onPointerLeave={onPointerOver}
    >
      {hasStarted && <Backdrop layout={layout} machines={machines} />}
      <Suspense>{services !== '' && <BandLayer layout={layout} services={services} />}</Suspense>
      <Surface cards={cards} steer={steer} onTakeOver={camera.takeOver} onBareClick={() => select(undefined)}>
        {active !== '' && <FocusRing active={active} boxOf={camera.boxOf} />}
        <Suspense>{services !== '' && <EndpointMarks layout={layout} services={services} />}</Suspense>
        <Suspense>{hasVerdict && <VerdictLayer layout={layout} />}</Suspense>
      </Surface>
      <Suspense>{isFar && <CrowdLayer layout={layout} hasHulls={layout.machines.size > largeFleet} />}</Suspense>
      {hasStarted && <MessageLayer layout={layout} drawn={drawn} />}
      <div className="diagram-caption">{caption}</div>
      <Suspense>{hasStarted && layout.grouping !== 'machine' && <GroupKey layout={layout} />}</Suspense>
      {view === 'cluster' && <DiagramTools camera={camera} corner={corner} />}
      {!hasStarted && <Starting />}
    </div>
  )
}

function Starting() {
  const text = useText('app')
  return (
    <div className="diagram-starting" role="status">
      <strong>{text.starting}</strong>
      <span>{text.startingDetail}</span>
    </div>
  )
}

/** A ring around what the arrow keys have reached; it is over the cards, so that they need not know. */
function FocusRing(props: { readonly active: string; readonly boxOf: (key: string) => Rect | undefined }) {
  useCluster((cluster) => cluster.holds)
  useSelection((selection) => selection.target)
  const box = props.boxOf(props.active)
  if (!box) return null
  const { x, y, width, height } = box
  return (
    <div
      className="focus-ring"
      style={{ transform: `translate(${x - 4}px, ${y - 4}px)`, width: width + 8, height: height + 8 }}
    />
  )
}

function cardsOf(layout: Layout, machines: readonly PlacedMachine[]): readonly Card[] {
  if (layout.machines.size === 0) return []
  return [
    ...layout.zones.map((zone) => ({ id: `zone ${zone.name}`, box: zone, draw: () => <ZoneCard zone={zone} /> })),
    { id: 'anchorage', box: layout.anchorage, draw: () => <Anchorage layout={layout} /> },
    { id: 'services', box: layout.services, draw: () => <ServicesQuay layout={layout} /> },
    ...machines.map((placed) => {
      const Machine = machineCards[placed.role]
      return { id: `machine ${placed.name}`, box: placed, draw: () => <Machine placed={placed} /> }
    }),
  ]
}

type ChartPoint = { readonly x: number; readonly y: number; readonly zoom: number }

/** Far out pods are cells on a canvas: which of them, or of the programs' cards, is at a point. */
function cellAt(layout: Layout, at: ChartPoint): string | undefined {
  const cluster = currentCluster()
  const ship = [...layout.machines.values()].find((machine) => machine.role === 'worker' && isAt(machine, at))
  if (ship) {
    const cargo = cargoOf(cluster, layout.grouping, cluster.holds.get(ship.name) ?? [])
    const uid = cargo.uids[cellIndexAt(cellsOf(ship, cargo, at.zoom), at.x, at.y)]
    if (uid) return `object:${uid}`
    if (layout.machines.size > largeFleet) return `machine:${ship.name}`
  }
  return thingsOf(layout, cluster).find(
    ({ key, box }) => !key.startsWith('machine:') && !key.startsWith('object:') && isAt(box, at),
  )?.key
}

function isAt({ x, y, width, height }: Rect, at: ChartPoint): boolean {
  return at.x >= x && at.y >= y && at.x <= x + width && at.y <= y + height
}

function messageAt(event: MouseEvent, drawn: readonly Drawn[], at: ChartPoint): number | undefined {
  let best: number | undefined
  // Over a card the card is meant, unless time is slow enough to aim at a message.
  const isOverCard = event.target instanceof Element && event.target.closest('button') !== null
  const { playing, rate } = usePlayback.getState()
  if (isOverCard && playing && rate > slowRate) return undefined
  let bestDistance = (isOverCard ? hitPx / 2 : hitPx) / at.zoom
  for (const message of drawn) {
    const distance = Math.hypot(message.at.x - at.x, message.at.y - at.y)
    if (distance < bestDistance) {
      bestDistance = distance
      best = message.id
    }
  }
  return best
}

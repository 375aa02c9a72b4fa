// Where everything lies on the chart, as a pure function of the topology: what is added later moves nothing that is
// there already. Positions of pods follow from their place in the hold and from how many there are.
import type { MachineRole } from '../../../../workers/contract.ts'
import type { Grouping } from '../../../state/workspace.ts'
import { type Berth, columnStep, fleet, rowStep, shipHeight, shipWidth } from './worker-grid.ts'
import { type Mooring, moorBelow, moorBeside, type Zone } from './zones.ts'

export type Rect = { readonly x: number; readonly y: number; readonly width: number; readonly height: number }
export type Point = { readonly x: number; readonly y: number }
/** `wide` for screens, `narrow` for phones, where everything lies in one column. */
export type Variant = 'wide' | 'narrow'

export type PlacedMachine = Rect & {
  readonly name: string
  readonly role: MachineRole
  /** Of a worker: its place in the fleet. */
  readonly column: number
  readonly row: number
  /** Where its programs' cards are, by name, and its pods; on the chart. */
  readonly cards: Readonly<Record<string, Rect>>
  readonly hold: Rect
}

/** One end of a wire: a program's card, a pod in a hold, or a machine as such. */
export type End = { readonly machine: PlacedMachine; readonly name: string; readonly box: Rect }

export type Layout = {
  readonly variant: Variant
  readonly grouping: Grouping
  /** Where machines lie by zone. */
  readonly zones: readonly Zone[]
  readonly machines: ReadonlyMap<string, PlacedMachine>
  /** Where pods wait that no node was found for yet. */
  readonly anchorage: Rect
  readonly services: Rect
  /** Where the first row of ships begins. */
  readonly fleetTop: number
  readonly bounds: Rect
}

type Sheet = {
  readonly laptop: Rect
  readonly registry: Rect
  readonly anchorage: Rect
  readonly services: Rect
  /** The lowest member of etcd that has a machine of its own. */
  readonly members?: Rect
  readonly controlPlane: Rect
  /** How much higher up more control-plane machines stack, for what stands in between. */
  readonly between?: number
  /** Cards and hold of a control-plane machine, from its corner. */
  readonly cards: Readonly<Record<string, Rect>>
  readonly hold: Rect
  readonly fleet: Point
}

const sheets: Readonly<Record<Variant | 'broad', Sheet>> = {
  /** Where control-plane machines stack: each is lower, since what makes it a node lies beside what runs the cluster. */
  broad: {
    laptop: rect(0, -74, 192, 140),
    anchorage: rect(0, 96, 192, 126),
    controlPlane: rect(236, 0, 1000, 222),
    registry: rect(1280, -74, 192, 140),
    services: rect(1280, 96, 192, 126),
    cards: {
      'kube-scheduler': rect(20, 46, 202, 64),
      etcd: rect(240, 46, 196, 64),
      'kube-controller-manager': rect(454, 46, 226, 64),
      'kube-apiserver': rect(200, 138, 300, 68),
      kubelet: rect(700, 50, 104, 42),
      containerd: rect(700, 104, 104, 42),
      'kube-proxy': rect(700, 158, 104, 42),
    },
    hold: rect(820, 50, 160, 150),
    fleet: { x: 150, y: 318 },
  },
  wide: {
    laptop: rect(0, 8, 192, 140),
    anchorage: rect(0, 178, 192, 126),
    controlPlane: rect(236, 0, 700, 306),
    registry: rect(980, 8, 192, 140),
    services: rect(980, 178, 192, 126),
    cards: {
      'kube-scheduler': rect(20, 46, 202, 64),
      etcd: rect(240, 46, 196, 64),
      'kube-controller-manager': rect(454, 46, 226, 64),
      'kube-apiserver': rect(200, 152, 300, 68),
      kubelet: rect(20, 248, 100, 36),
      containerd: rect(126, 248, 100, 36),
      'kube-proxy': rect(232, 248, 100, 36),
    },
    hold: rect(374, 240, 306, 52),
    fleet: { x: 0, y: 402 },
  },
  narrow: {
    laptop: rect(0, 0, 180, 132),
    registry: rect(192, 0, 180, 132),
    anchorage: rect(0, 156, 180, 120),
    services: rect(192, 156, 180, 120),
    controlPlane: rect(0, 300, 372, 404),
    cards: {
      etcd: rect(14, 44, 166, 64),
      'kube-scheduler': rect(192, 44, 166, 64),
      'kube-apiserver': rect(14, 150, 344, 64),
      'kube-controller-manager': rect(100, 252, 258, 56),
      kubelet: rect(14, 326, 100, 34),
      containerd: rect(120, 326, 100, 34),
      'kube-proxy': rect(226, 326, 100, 34),
    },
    hold: rect(14, 366, 344, 30),
    fleet: { x: 0, y: 796 },
  },
}

/** Between machines that are no nodes and stack. */
const shoreGap = 36

/** What runs on a machine that is no node. */
export const shorePrograms = {
  laptop: 'kubectl',
  registry: 'registry',
  cloud: 'cloud',
  'load-balancer': 'haproxy',
  etcd: 'etcd',
  visitors: 'visitors',
} as const

/** Cards and hold of a ship, from its corner. */
const shipCards: Readonly<Record<string, Rect>> = {
  kubelet: rect(18, 30, 116, 34),
  containerd: rect(18, 68, 116, 34),
  'kube-proxy': rect(18, 106, 116, 34),
}
const shipHold = rect(148, 28, 208, 112)

/** `zones`: of each worker, where machines lie by zone. */
export function layOut(
  machines: readonly { readonly name: string; readonly role: MachineRole }[],
  variant: Variant,
  grouping: Grouping = 'machine',
  zones: ReadonlyMap<string, string> = new Map(),
): Layout {
  const count = (role: MachineRole) => machines.filter((machine) => machine.role === role).length
  const sheetOfAll = sheets[variant === 'wide' && count('control-plane') > 2 ? 'broad' : variant]
  const sheetOfNodes = count('cloud') > 0 ? withCloudControllers(sheetOfAll, variant) : sheetOfAll
  const drawn = count('etcd') > 0 ? besideEtcd(sheetOfNodes, variant) : sheetOfNodes
  const placed = new Map<string, PlacedMachine>()
  const seen: Record<MachineRole, number> = {
    laptop: 0,
    'control-plane': 0,
    registry: 0,
    cloud: 0,
    worker: 0,
    etcd: 0,
    'load-balancer': 0,
    visitors: 0,
  }
  const workers = machines.filter((machine) => machine.role === 'worker').map(({ name }) => zones.get(name) ?? '')
  const moor = variant === 'wide' ? moorBeside : moorBelow
  const mooring: Mooring | undefined = workers.some((zone) => zone !== '') ? moor(workers, drawn.fleet) : undefined
  const berths = mooring?.berths ?? (variant === 'wide' ? fleet(workers.length) : undefined)
  // On a phone a load balancer, members of etcd and a cloud provider stand above the laptop and the registry, so below those machines.
  const rowsBetween = variant === 'narrow' ? Math.max(count('load-balancer'), count('etcd'), count('cloud')) : 0
  const between = rowsBetween * (drawn.laptop.height + shoreGap)
  const sheet = { ...drawn, between, fleet: { x: drawn.fleet.x, y: drawn.fleet.y + (mooring?.down ?? 0) } }
  for (const { name, role } of machines) {
    const index = seen[role]++
    const berth = berths?.[index] ?? { column: 0, row: index }
    placed.set(name, place(sheet, name, role, index, berth))
  }
  const all = [...placed.values(), sheet.anchorage, sheet.services, ...(mooring?.zones ?? [])]
  return {
    variant,
    grouping,
    zones: mooring?.zones ?? [],
    machines: placed,
    anchorage: sheet.anchorage,
    services: sheet.services,
    fleetTop: sheet.fleet.y,
    bounds: boundsOf(all),
  }
}

/** Where etcd has machines of its own, those of the control plane have none, and the registry makes room for them. */
function besideEtcd(sheet: Sheet, variant: Variant): Sheet {
  const { etcd: _, ...cards } = sheet.cards
  const { registry, services, controlPlane } = sheet
  if (variant === 'narrow')
    return { ...sheet, cards, members: move(registry, { x: 0, y: -registry.height - shoreGap }) }
  const aside = { x: registry.width + 44, y: 0 }
  return {
    ...sheet,
    cards,
    registry: move(registry, aside),
    services: move(services, aside),
    members: { ...registry, y: controlPlane.height - registry.height },
  }
}

/** The API server makes room for the cloud-controller-manager; on a phone it has a row of its own. */
function withCloudControllers(sheet: Sheet, variant: Variant): Sheet {
  const { cards, hold, controlPlane, fleet } = sheet
  if (variant === 'wide') {
    const beside = { 'kube-apiserver': rect(150, 152, 270, 68), 'cloud-controller-manager': rect(444, 152, 236, 68) }
    return { ...sheet, cards: { ...cards, ...beside } }
  }
  const manager = cards['kube-controller-manager']
  if (!manager) return sheet
  const down = { x: 0, y: manager.height + 10 }
  const lower = Object.entries(cards).map(([name, box]) => [name, box.y > manager.y ? move(box, down) : box])
  return {
    ...sheet,
    cards: { ...Object.fromEntries(lower), 'cloud-controller-manager': move(manager, down) },
    hold: move(hold, down),
    controlPlane: { ...controlPlane, height: controlPlane.height + down.y },
    fleet: { x: fleet.x, y: fleet.y + down.y },
  }
}

function place(sheet: Sheet, name: string, role: MachineRole, index: number, berth: Berth): PlacedMachine {
  switch (role) {
    case 'worker': {
      const { x, y } = sheet.fleet
      const { column, row, aside = 0 } = berth
      const box = rect(x + column * columnStep + aside, y + row * rowStep, shipWidth, shipHeight)
      return { ...box, name, role, column, row, cards: moved(shipCards, box), hold: move(shipHold, box) }
    }
    case 'control-plane': {
      // More of them stack upwards, away from the fleet.
      const { controlPlane, between = 0 } = sheet
      const y = index === 0 ? 0 : -controlPlane.y - between - index * (controlPlane.height + 30)
      const box = move(controlPlane, { x: 0, y })
      return {
        ...box,
        name,
        role,
        column: 0,
        row: -1 - index,
        cards: moved(sheet.cards, box),
        hold: move(sheet.hold, box),
      }
    }
    case 'visitors': {
      // Outside as well: below the registry's card.
      const { x, y, width } = sheet.registry
      const box = rect(x, y + 93, width, 34)
      const card = rect(x + 12, box.y, width - 24, box.height)
      return { ...box, name, role, column: 0, row: -1, cards: { [shorePrograms.visitors]: card }, hold: card }
    }
    case 'laptop':
    case 'registry':
    case 'cloud':
    case 'load-balancer':
    case 'etcd': {
      // A load balancer stands beyond the laptop, a cloud provider beyond the registry; more of them stack upwards.
      const isLeft = role === 'laptop' || role === 'load-balancer'
      const corner = isLeft ? sheet.laptop : role === 'etcd' ? (sheet.members ?? sheet.registry) : sheet.registry
      const place = role === 'load-balancer' || role === 'cloud' ? index + 1 : index
      const box = move(corner, { x: 0, y: -place * (corner.height + shoreGap) })
      const card = rect(box.x + 12, box.y + 34, box.width - 24, 54)
      const program = shorePrograms[role]
      return { ...box, name, role, column: 0, row: -1 - index, cards: { [program]: card }, hold: card }
    }
  }
}

/** The part of the anchorage and of the Services' quay that holds things: below the title. */
export function inner(area: Rect): Rect {
  return rect(area.x + 10, area.y + 28, area.width - 20, area.height - 38)
}

export function rect(x: number, y: number, width: number, height: number): Rect {
  return { x, y, width, height }
}

export function move(box: Rect, by: Point): Rect {
  return rect(box.x + by.x, box.y + by.y, box.width, box.height)
}

export function centre(box: Rect): Point {
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

function moved(boxes: Readonly<Record<string, Rect>>, by: Point): Readonly<Record<string, Rect>> {
  return Object.fromEntries(Object.entries(boxes).map(([name, box]) => [name, move(box, by)]))
}

function boundsOf(boxes: readonly Rect[]): Rect {
  const left = Math.min(...boxes.map((box) => box.x))
  const top = Math.min(...boxes.map((box) => box.y))
  const right = Math.max(...boxes.map((box) => box.x + box.width))
  const bottom = Math.max(...boxes.map((box) => box.y + box.height))
  return rect(left, top, right - left, bottom - top)
}

export function overlaps(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}

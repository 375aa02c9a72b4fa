import { describe, expect, test } from 'vitest'
import type { MachineRole } from '../../../../workers/contract.ts'
import { overlaps, type Rect, rect } from './geometry.ts'
import { layOut } from './layout.ts'
import { podGrid, slotBox } from './pod-grid.ts'
import { fleet } from './worker-grid.ts'

const machine = (name: string, role: MachineRole) => ({ name, role })
const cluster = (workers: number) => [
  machine('laptop', 'laptop'),
  machine('control-plane', 'control-plane'),
  ...Array.from({ length: workers }, (_, i) => machine(`worker-${i + 1}`, 'worker')),
  machine('registry', 'registry'),
]
const isInside = (box: Rect, area: Rect) =>
  box.x >= area.x - 0.01 &&
  box.y >= area.y - 0.01 &&
  box.x + box.width <= area.x + area.width + 0.01 &&
  box.y + box.height <= area.y + area.height + 0.01

describe('where machines lie', () => {
  test.each(['wide', 'narrow'] as const)(
    'a worker that joins moves no machine that is there already (%s)',
    (variant) => {
      for (let workers = 1; workers < 40; workers++) {
        const [before, after] = [layOut(cluster(workers), variant), layOut(cluster(workers + 1), variant)]
        for (const [name, placed] of before.machines) expect(after.machines.get(name)).toEqual(placed)
      }
    },
  )

  test.each(['wide', 'narrow'] as const)(
    'no two machines lie on each other, nor on the anchorage or the Services (%s)',
    (variant) => {
      const planes = ['control-plane-2', 'control-plane-3'].map((name) => machine(name, 'control-plane'))
      const members = ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => machine(name, 'etcd'))
      const balancer = machine('load-balancer', 'load-balancer')
      const cloud = [machine('cloud', 'cloud')]
      const topologies = [planes.slice(1), [...planes, balancer], [...planes.slice(1), balancer, ...members], cloud]
      for (const more of topologies) {
        const layout = layOut([...cluster(23), ...more], variant)
        const boxes: Rect[] = [...layout.machines.values(), layout.anchorage, layout.services]
        const clashes = boxes.flatMap((a, i) => boxes.slice(i + 1).filter((b) => overlaps(a, b)))
        expect(clashes).toEqual([])
      }
    },
  )

  test.each(['wide', 'narrow'] as const)(
    "every program's card and the hold lie on their machine, clear of each other (%s)",
    (variant) => {
      const atHome = layOut(cluster(3), variant)
      const atProvider = layOut([...cluster(3), machine('cloud', 'cloud')], variant)
      for (const placed of [...atHome.machines.values(), ...atProvider.machines.values()]) {
        const parts = [
          ...Object.values(placed.cards),
          ...(placed.role === 'worker' || placed.role === 'control-plane' ? [placed.podArea] : []),
        ]
        for (const part of parts) expect(isInside(part, placed), placed.name).toBe(true)
        for (const [i, a] of parts.entries())
          for (const b of parts.slice(i + 1)) expect(overlaps(a, b), placed.name).toBe(false)
      }
    },
  )

  test.each(['wide', 'narrow'] as const)(
    'people outside stand where the registry is, clear of its card (%s)',
    (variant) => {
      const members = ['etcd-1', 'etcd-2'].map((name) => machine(name, 'etcd'))
      for (const more of [[], members]) {
        const { machines } = layOut([...cluster(3), ...more, machine('visitors', 'visitors')], variant)
        const [registry, visitors] = [machines.get('registry'), machines.get('visitors')]
        if (!registry || !visitors) throw new Error('they have no place')
        expect(isInside(visitors.podArea, registry)).toBe(true)
        expect(overlaps(visitors.podArea, registry.podArea)).toBe(false)
      }
    },
  )

  test('a fleet keeps about the shape of a screen', () => {
    for (const count of [30, 100, 1000, 5000]) {
      const berths = fleet(count)
      expect(new Set(berths.map(({ column, row }) => `${column} ${row}`)).size).toBe(count)
      const columns = Math.max(...berths.map((berth) => berth.column)) + 1
      const rows = Math.max(...berths.map((berth) => berth.row)) + 1
      const ratio = (columns * 400) / (402 + rows * 340)
      expect(ratio).toBeGreaterThan(1.2)
      expect(ratio).toBeLessThan(2.1)
    }
  })
})

describe('where pods lie in a hold', () => {
  const hold = rect(0, 0, 208, 112)

  test.each([1, 6, 9, 16, 40, 110, 250, 1000])('%i pods all find room, none upon another', (count) => {
    const grid = podGrid(hold, count)
    const boxes = Array.from({ length: count }, (_, i) => slotBox(hold, grid, i))
    for (const box of boxes) expect(isInside(box, hold)).toBe(true)
    expect(new Set(boxes.map((box) => `${box.x} ${box.y}`)).size).toBe(count)
  })

  test('fewer pods are drawn larger, and with words as long as there is room', () => {
    expect(podGrid(hold, 6).detail).toBe('words')
    expect(podGrid(hold, 110).detail).toBe('cell')
    expect(podGrid(hold, 3).width).toBeGreaterThan(podGrid(hold, 40).width)
  })

  test('one more pod of the same size moves none of the others', () => {
    const [before, after] = [podGrid(hold, 4), podGrid(hold, 5)]
    for (let i = 0; i < 4; i++) expect(slotBox(hold, after, i)).toEqual(slotBox(hold, before, i))
  })

  test('three control-plane machines that stack are low and broad, so that the chart keeps the shape of a screen', () => {
    const planes = ['control-plane-1', 'control-plane-2', 'control-plane-3'].map((name) =>
      machine(name, 'control-plane'),
    )
    const { bounds, machines } = layOut(
      [...cluster(3).filter(({ role }) => role !== 'control-plane'), ...planes],
      'wide',
    )
    expect(bounds.width / bounds.height).toBeGreaterThan(1.3)
    for (const { cards, hold } of machines.values()) {
      const boxes = [...Object.values(cards), hold]
      for (const [i, a] of boxes.entries())
        for (const b of boxes.slice(i + 1)) expect(a === b || !overlaps(a, b)).toBe(true)
    }
  })

  test('stacks control planes and members of etcd upwards, and gives those of etcd their card alone', () => {
    const names = ['control-plane-1', 'control-plane-2', 'etcd-1', 'etcd-2', 'etcd-3', 'load-balancer'] as const
    const machines = names.map((name) => machine(name, name.replace(/-\d$/, '') as MachineRole))
    const layout = layOut([machine('laptop', 'laptop'), ...machines, machine('registry', 'registry')], 'wide')
    const boxes = [...layout.machines.values()]
    for (const [index, a] of boxes.entries())
      for (const b of boxes.slice(index + 1)) {
        const isApart = a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y
        expect(isApart, `${a.name} and ${b.name}`).toBe(true)
      }
    expect(layout.machines.get('control-plane-1')?.cards).not.toHaveProperty('etcd')
    expect(layout.machines.get('etcd-2')?.cards).toHaveProperty('etcd')
  })
})

import { describe, expect, test } from 'vitest'
import { neighbor } from '../viewport/neighbor.ts'
import { contains, type Rect } from './geometry.ts'
import { layOut } from './layout.ts'
import { type End, type SceneSource, trafficClient } from './model.ts'
import { endOf, objectRows, podBox, selectablesOf } from './scene.ts'
import { panes } from './testing/panes.ts'
import { pointAt } from './wires/wire-path.ts'
import { pathBetween } from './wires/wires.ts'

const layout = layOut(
  [
    { name: 'laptop', role: 'laptop' },
    { name: 'control-plane', role: 'control-plane' },
    ...Array.from({ length: 12 }, (_, i) => ({ name: `worker-${i + 1}`, role: 'worker' as const })),
    { name: 'registry', role: 'registry' },
  ],
  panes.wide,
)
const [unscheduled, objects] = [layout.unscheduled as Rect, layout.objects as Rect]
const source: SceneSource = {
  holds: new Map([
    ['', ['waiting']],
    ['worker-1', ['a', '', 'c']],
  ]),
  holdOf: new Map([
    ['waiting', ''],
    ['a', 'worker-1'],
    ['c', 'worker-1'],
  ]),
  byPlural: new Map([['services', ['web']]]),
  objects: new Map([['web', { uid: 'web', kind: 'Service', name: 'web', namespace: 'default', root: 'web' }]]),
}

describe('the scene', () => {
  test('a Pod without a node waits among the unscheduled pods, and one with a node is on it', () => {
    const waiting = podBox(layout, source, 'waiting')
    expect(waiting && waiting.x >= unscheduled.x && waiting.y >= unscheduled.y).toBe(true)
    const worker = layout.machines.get('worker-1')
    const box = podBox(layout, source, 'c')
    expect(box && worker && box.x >= worker.podArea.x && box.y >= worker.podArea.y).toBe(true)
    expect(podBox(layout, source, 'unknown')).toBeUndefined()
  })

  test('every selectable item has a unique key, and empty slots are not selectable', () => {
    const keys = selectablesOf(layout, source).map((item) => item.key)
    expect(new Set(keys).size).toBe(keys.length)
    expect(keys).toContain('component:control-plane/kube-apiserver')
    expect(keys).toContain('machine:worker-3')
    expect(keys).toContain('object:a')
    expect(keys).toContain('object:web')
    expect(keys).not.toContain('object:')
  })

  test('Services stay within their card', () => {
    for (const count of [3, 4, 5, 8, 30])
      for (let i = 0; i < count; i++) {
        const services = Array.from({ length: count }, (_, n) => ({
          uid: `${n}`,
          kind: 'Service',
          name: `${n}`,
          namespace: 'default',
          root: '',
        }))
        const { x, y, width, height } = objectRows(
          layout,
          { ...source, objects: new Map(services.map((one) => [one.uid, one])) },
          [`${i}`],
        ).get(`${i}`) as Rect
        expect(y + height).toBeLessThanOrEqual(objects.y + objects.height + 1e-9)
        expect(x + width).toBeLessThanOrEqual(objects.x + objects.width + 1e-9)
      }
  })
})

describe('arrow key navigation', () => {
  const items = selectablesOf(layout, source)

  test('starts at the first item when none is active', () => {
    expect(neighbor(items, '', 'right')).toBe(items[0])
  })

  test('moves to the item ahead, not to one off to the side', () => {
    expect(neighbor(items, 'component:worker-1/kubelet', 'right')?.key).toMatch(/^object:|worker-1/)
    expect(neighbor(items, 'component:control-plane/kube-apiserver', 'up')?.key).toBe(
      'component:control-plane/kube-scheduler',
    )
  })

  test('every item can be reached', () => {
    const reached = new Set([items[0]?.key ?? ''])
    const open = [...reached]
    for (let key = open.pop(); key !== undefined; key = open.pop())
      for (const direction of ['left', 'right', 'up', 'down'] as const) {
        const next = neighbor(items, key, direction)?.key
        if (next === undefined || reached.has(next)) continue
        reached.add(next)
        open.push(next)
      }
    expect(items.filter((item) => !reached.has(item.key)).map((item) => item.key)).toEqual([])
  })
})

describe('message paths', () => {
  const ends = [
    'laptop/kubectl',
    'control-plane/etcd',
    'control-plane/kube-apiserver',
    'worker-1/kubelet',
    'worker-12/containerd',
    'registry/registry',
    'pod:a',
    'worker-7/kube-proxy',
    'worker-2',
  ]

  test('a path connects any two endpoints, from source to target', () => {
    for (const from of ends)
      for (const to of ends) {
        if (from === to) continue
        const [a, b] = [endOf(layout, source, from), endOf(layout, source, to)]
        if (!a || !b) throw new Error(`${from} ${to}`)
        const way = pathBetween(a, b)
        expect(way.length, `${from} ${to}`).toBeGreaterThan(5)
        for (const point of way.points) expect(Number.isFinite(point.x + point.y)).toBe(true)
        expect(pointAt(way, 0)).toEqual(way.points[0])
        expect(pointAt(way, 1).x).toBeCloseTo(way.points.at(-1)?.x ?? Number.NaN, 6)
      }
  })

  test('both directions use the same path', () => {
    const [kubelet, hub] = [
      endOf(layout, source, 'worker-5/kubelet'),
      endOf(layout, source, 'control-plane/kube-apiserver'),
    ]
    if (!kubelet || !hub) throw new Error('no ends')
    const [there, back] = [pathBetween(kubelet, hub), pathBetween(hub, kubelet)]
    expect(there.length).toBeCloseTo(back.length, 3)
  })

  test.each([390, 980])(
    'with closed parts, a request crosses neither the control plane nor another pod at %i px',
    (width) => {
      const machines = [...layout.machines.values()].filter(
        ({ name, role }) => role !== 'worker' || /-[12]$/.test(name),
      )
      const closed = layOut(
        [...machines, { name: trafficClient, role: 'visitors' }],
        { width, height: 420 },
        { drawnParts: [] },
      )
      const uids = [...'abcde']
      const stacked = {
        ...source,
        holds: new Map([['worker-1', uids]]),
        holdOf: new Map(uids.map((uid) => [uid, 'worker-1'])),
      }
      const end = (id: string): End => endOf(closed, stacked, id) as End
      expect(end('pod:e').box.y).toBeLessThan(end('pod:a').box.y)
      const path = pathBetween(end('control-plane/traffic-client'), end('pod:a'))
      const points = Array.from({ length: 201 }, (_, index) => pointAt(path, index / 200))
      const ids = ['control-plane/etcd', ...uids.map((uid) => `pod:${uid}`)]
      expect(ids.filter((id) => points.some((point) => contains(end(id).box, point)))).toEqual(['pod:a'])
    },
  )

  test('a program without a card is at its machine', () => {
    expect(endOf(layout, source, 'worker-1/something')?.box).toEqual(layout.machines.get('worker-1')?.podArea)
    expect(endOf(layout, source, 'nowhere/kubelet')).toBeUndefined()
  })
})

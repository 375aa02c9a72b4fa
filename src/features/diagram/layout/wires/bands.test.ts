import { describe, expect, test } from 'vitest'
import type { ServiceView } from '#workers/contract/views.ts'
import { center } from '../geometry.ts'
import { layOut } from '../layout.ts'
import type { SceneSource } from '../model.ts'
import { podBox, servicesOf } from '../scene.ts'
import { panes } from '../testing/panes.ts'
import { bandOf, endpointsOf } from './bands.ts'

const layout = layOut(
  [
    { name: 'control-plane', role: 'control-plane' },
    ...Array.from({ length: 9 }, (_, i) => ({ name: `worker-${i + 1}`, role: 'worker' as const })),
  ],
  panes.wide,
)
const service: ServiceView = {
  type: 'ClusterIP',
  clusterIP: '10.96.0.7',
  ports: ['80/TCP'],
  firstPort: 80,
  nodePort: 0,
  externalIP: '',
  targets: ['80 → 8080'],
  endpoints: ['a', 'b'],
  unready: ['c'],
  addresses: 2,
}
const source: SceneSource = {
  holds: new Map([
    ['worker-1', ['a', 'b']],
    ['worker-9', ['x', 'c']],
  ]),
  holdOf: new Map([
    ['a', 'worker-1'],
    ['b', 'worker-1'],
    ['x', 'worker-9'],
    ['c', 'worker-9'],
  ]),
  byPlural: new Map([['services', ['web']]]),
  objects: new Map([['web', { uid: 'web', kind: 'Service', name: 'web', namespace: 'default', root: 'web', service }]]),
}

describe('the band of a Service', () => {
  test('applies to the Service itself and to each of its pods, ready or not', () => {
    for (const uid of ['web', 'a', 'c']) expect(servicesOf(source, uid), uid).toEqual(['web'])
    expect(servicesOf(source, 'x')).toEqual([])
    expect(servicesOf(source, '')).toEqual([])
  })

  test('leads from the Service to each pod', () => {
    const { ready, unready } = bandOf(layout, source, 'web', 0)
    expect([ready.length, unready.length]).toEqual([2, 1])
    const box = podBox(layout, source, 'c')
    expect(unready[0]?.at(-1)).toEqual(box && { x: center(box).x, y: box.y })
    expect(unready[0]?.[0]).toEqual(ready[0]?.[0])
  })

  test('rises from a list below the ships no higher than its pods', () => {
    const phone = layOut([{ name: 'worker-1', role: 'worker' }], { width: 390, height: 600 })
    const heights = bandOf(phone, source, 'web', 0).ready.flatMap((line) => line.map(({ y }) => y))
    expect(Math.min(...heights)).toBe(Math.min(...endpointsOf(phone, source, service).map(({ box }) => center(box).y)))
  })

  test('distinguishes ready pods from unready ones', () => {
    expect(endpointsOf(layout, source, service).map(({ uid, isReady }) => [uid, isReady])).toEqual([
      ['a', true],
      ['b', true],
      ['c', false],
    ])
  })

  test('ends at the machines when there are too many pods to distinguish', () => {
    const many = Array.from({ length: 400 }, (_, i) => (i % 2 ? 'a' : 'c'))
    const crowded = new Map([['web', { ...source.objects.get('web'), service: { ...service, endpoints: many } }]])
    const band = bandOf(layout, { ...source, objects: crowded as SceneSource['objects'] }, 'web', 0)
    expect(band.ready).toHaveLength(2)
  })
})

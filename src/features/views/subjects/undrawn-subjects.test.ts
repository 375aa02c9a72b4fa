import { expect, it } from 'vitest'
import { createMirror } from '#src/state/cluster/mirror.ts'
import { resolveSubjects } from '#src/state/narration/resolve-subjects.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import { undrawnSubjects } from './undrawn-subjects.ts'

const running = { node: 'worker-1', phase: 'Running', cpuMillis: 100 }
const objects = new Map(
  [
    { kind: 'Node', name: 'worker-2', namespace: '', node: {} },
    { kind: 'Node', name: 'worker-1', namespace: '', node: { allocatableCpuMillis: 2000, taints: ['a:NoSchedule'] } },
    { kind: 'Namespace', name: 'default', namespace: '' },
    { kind: 'Namespace', name: 'dev', namespace: '' },
    { kind: 'Deployment', name: 'shop' },
    { name: 'shop-a', root: 'shop', pod: running, labels: { app: 'shop', env: 'test' } },
    { name: 'shop-b', root: 'shop', pod: running },
    { name: 'done', namespace: 'dev', pod: { ...running, phase: 'Succeeded' } },
    { name: 'proxy', namespace: 'kube-system', pod: running },
  ].map((one) => [one.name, { kind: 'Pod', namespace: 'default', uid: one.name, ...one } as unknown as ObjectView]),
)

const cardsOf = (name: string, ...drawn: string[]) =>
  undrawnSubjects(resolveSubjects([name, name], { ...createMirror(), objects }), new Set(drawn), objects, {
    'worker-1': ['a via b'],
  })

it.each([
  [
    'Node',
    [
      { name: 'worker-1', pods: ['shop\u00a0×2'] },
      { name: 'worker-2', pods: [] },
    ],
  ],
  ['Pod', [{ name: 'dev/done' }, { name: 'shop-a' }, { name: 'shop-b' }]],
  ['shop', [{ name: 'shop' }]],
  ['Pod/shop-a:labels', [{ tags: ['app=shop', 'env=test'] }]],
  ['Pod/kube-system/proxy', [{ name: 'kube-system/proxy' }]],
  ['Namespace/default', [{ pods: ['shop\u00a0×2'] }]],
  ['Namespace/dev', [{ pods: [] }]],
  ['Pod/dev/shop-a', []],
  ['key:shop', []],
  ['Node/worker-1:routes', [{ routes: ['a via b'] }]],
  ['Node/worker-1:cpu', [{ freeCpuMillis: 1700 }]],
  ['Node/worker-1:taints', [{ tags: ['a:NoSchedule'] }]],
])('lists %s once', (name, expected) => {
  expect(cardsOf(name)).toMatchObject(expected)
})

it('omits what the view draws, unless a detail is requested', () => {
  expect(cardsOf('Pod/shop-a', 'object:shop-a')).toEqual([])
  expect(cardsOf('Pod/shop-a:labels', 'object:shop-a')).toHaveLength(1)
})

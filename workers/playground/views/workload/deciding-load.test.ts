import { expect, it } from 'vitest'
import { decidingLoad } from './deciding-load.ts'

it.each([
  [[0, 350], 7],
  [[350, 0], 7],
  [[undefined, 25], 0.5],
  [[undefined, undefined], undefined],
])('with CPU and memory at %o percent of a target of 50, the load is %s', (percents, load) => {
  const names = ['cpu', 'memory']
  const type = 'Resource' as const
  const metrics = names.map((name) => ({
    type,
    resource: { name, target: { type: 'Utilization' as const, averageUtilization: 50 } },
  }))
  const currentMetrics = names.map((name, at) => ({
    type,
    resource: { name, current: { averageUtilization: percents[at] } },
  }))
  const spec = { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 5, metrics }
  expect(decidingLoad({ spec, status: { desiredReplicas: 1, currentMetrics } })).toBe(load)
})

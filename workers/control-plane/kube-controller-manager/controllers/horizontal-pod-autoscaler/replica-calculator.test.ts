import { expect, it } from 'vitest'
import type { Pod } from '#workers/apis/core/types.ts'
import { replicasByUtilization } from './replica-calculator.ts'

const long = '2026-01-01T00:00:00Z'
const nowMs = Date.parse(long) + 3_600_000

/** Each pod requests 100m, and the target is 50%. */
function calculate(usages: readonly (number | 'pending' | 'missing')[]) {
  const pods = usages.map((usage, at) => ({
    metadata: { name: `${at}` },
    spec: { containers: [{ name: 'c', resources: { requests: { cpu: '100m' } } }] },
    status: {
      phase: usage === 'pending' ? 'Pending' : 'Running',
      startTime: long,
      conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: long }],
    },
  })) as Pod[]
  const metrics = new Map(
    usages.flatMap((value, at) =>
      typeof value === 'number' ? [[`${at}`, { value, timestampMs: nowMs, windowMs: 0 }]] : [],
    ),
  )
  const tolerances = { down: 0.1, up: 0.1 }
  return replicasByUtilization(
    { resource: 'cpu', container: '', pods, metrics, current: pods.length, tolerances, nowMs },
    50,
  )
}

it.each([
  [[90, 90], '2 × 90% = 4', 4, { isAbove: true }],
  [[54, 54], '2 × 54% = 3', 2, { hold: 'tolerance' }],
  [[200, 200, 'pending', 'missing'], '4 × 100% = 8', 8, { idle: 2, isAbove: true }],
  [[60, 'pending', 'pending'], '3 × 20% = 2', 3, { idle: 2, hold: 'uncertain', isAbove: true }],
  [[0, 0, 0, 'missing'], '4 × 25% = 2', 2, { busy: 1 }],
  [[10, 10, 'pending'], '2 × 10% = 1', 1, { skipped: 1 }],
] as const)('reports the terms that it used for %j', (usages, formula, replicas, notes) => {
  const { terms, ...result } = calculate(usages)
  expect(`${terms.pods} × ${terms.usage.utilization}% = ${terms.result}`).toBe(formula)
  expect(result.replicas).toBe(replicas)
  expect(Object.fromEntries(Object.entries(result.notes).filter(([, value]) => value))).toEqual(notes)
})

import { describe, expect, it } from 'vitest'
import { ScalingHistory } from './scaling-rules.ts'

const bounds = (current: number) => ({ current, min: 1, max: 100 })

describe('without behavior', () => {
  it('an autoscaler scales up to at most double the replicas, or to four', () => {
    expect(new ScalingHistory().allowed(undefined, 50, bounds(1), 0)).toMatchObject({
      replicas: 4,
      isLimited: true,
      limit: { reason: 'ScaleUpLimit' },
    })
    expect(new ScalingHistory().allowed(undefined, 50, bounds(10), 0).replicas).toBe(20)
  })

  it('scales down to the highest recommendation of the last five minutes', () => {
    const history = new ScalingHistory()
    history.begin(10, 0)
    expect(history.allowed(undefined, 2, bounds(10), 15_000)).toMatchObject({
      replicas: 10,
      stabilized: { reason: 'ScaleDownStabilized' },
    })
    expect(history.allowed(undefined, 3, bounds(10), 305_000)).toMatchObject({
      replicas: 3,
      stabilized: { reason: 'ReadyForNewScale' },
      limit: { reason: 'DesiredWithinRange' },
    })
  })

  it('stays within the bounds and reports which one applies', () => {
    expect(new ScalingHistory().allowed(undefined, 0, bounds(1), 0).limit.reason).toBe('TooFewReplicas')
    const few = { current: 2, min: 1, max: 3 }
    expect(new ScalingHistory().allowed(undefined, 9, few, 0)).toMatchObject({
      replicas: 3,
      limit: { reason: 'TooManyReplicas' },
    })
  })
})

describe('behavior', () => {
  const twoAMinute = { type: 'Pods', value: 2, periodSeconds: 60 }
  const twentyPercent = { type: 'Percent', value: 20, periodSeconds: 60 }

  it("counts scale events within a policy's period", () => {
    const history = new ScalingHistory()
    const rules = { scaleDown: { stabilizationWindowSeconds: 0, policies: [twoAMinute] } }
    const first = history.allowed(rules, 1, bounds(10), 0)
    expect(first).toMatchObject({ replicas: 8, limit: { reason: 'ScaleDownLimit' } })
    history.note(rules, 10, 8, 0)
    expect(history.allowed(rules, 1, bounds(8), 30_000).replicas).toBe(8)
    expect(history.allowed(rules, 1, bounds(8), 61_000).replicas).toBe(6)
  })

  it('selects the policy with the largest change, or the smallest if configured', () => {
    const policies = [twoAMinute, twentyPercent]
    const up = (selectPolicy: string) =>
      new ScalingHistory().allowed({ scaleUp: { selectPolicy, policies } }, 90, bounds(50), 0).replicas
    expect([up('Max'), up('Min'), up('Disabled')]).toEqual([60, 52, 50])
  })

  it('scales up to the lowest recommendation in its window', () => {
    const history = new ScalingHistory()
    const rules = { scaleUp: { stabilizationWindowSeconds: 60 } }
    history.begin(2, 0)
    expect(history.allowed(rules, 6, bounds(2), 15_000)).toMatchObject({
      replicas: 2,
      stabilized: { reason: 'ScaleUpStabilized' },
    })
    expect(history.allowed(rules, 4, bounds(2), 61_000).replicas).toBe(4)
  })
})

it.each([
  ['nothing', undefined, 12, undefined],
  ['the rate limit', undefined, 30, { hold: 'rate' }],
  ['the window for scaling up', { scaleUp: { stabilizationWindowSeconds: 60 } }, 12, { hold: 'window' }],
  ['the default window', undefined, 3, { hold: 'window', untilMs: 300_000 }],
  ['its own window', { scaleDown: { stabilizationWindowSeconds: 60 } }, 3, { hold: 'window', untilMs: 60_000 }],
  ['the minimum', { scaleDown: { stabilizationWindowSeconds: 0 } }, 1, { hold: 'min' }],
  ['a policy that never scales down', { scaleDown: { selectPolicy: 'Disabled' } }, 3, { hold: 'rate' }],
])('ten replicas are held by %s', (_, behavior, recommended, expected) => {
  const [history, limits] = [new ScalingHistory(), { current: 10, min: 2, max: 100 }]
  history.begin(10, 0)
  const allowed = history.allowed(behavior, recommended, limits, 15_000)
  expect(history.holdOf(behavior, recommended, allowed, limits)).toEqual(expected)
})

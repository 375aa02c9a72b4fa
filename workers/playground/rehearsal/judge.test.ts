import { expect, it } from 'vitest'
import { judge } from './judge.ts'

it.each([
  ['recovered', [], 0, 'survived'],
  ['recovered', [], 1, 'degraded'],
  ['pods-missing', [], 0, 'degraded'],
  ['recovered', [{ untilMs: 1 }], 0, 'outage'],
  ['pods-missing', [{ untilMs: 1 }], 9, 'outage'],
  ['pods-missing', [{ untilMs: 1 }, {}], 0, 'stuck'],
  ['blocked', [], 0, 'stuck'],
  ['skipped', [], 0, 'not-rehearsed'],
] as const)('%s, with the outages %j and %d failed requests, is %s', (end, outages, failed, outcome) => {
  expect(judge(end, outages, failed)).toBe(outcome)
})

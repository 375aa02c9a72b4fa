import { expect, it } from 'vitest'
import { ownInputs, shopFile, shopTimes } from './welcome.ts'

const apply = { atMs: shopTimes.applyMs, type: 'apply', text: '', file: shopFile, dryRun: false } as const
const fault = { type: 'traffic', target: 'service/default/shop', perSecond: 4 } as const
const traffic = { atMs: shopTimes.trafficMs, type: 'chaos', fault } as const
const typed = { atMs: 200_000, type: 'exec', line: 'kubectl get pods' } as const

it.each([
  ['the untouched shop', [apply, traffic], 0],
  ['the shop after a slow boot', [apply, traffic].map((input) => ({ ...input, atMs: input.atMs + 1234.567 })), 0],
  ['the shop of 0.3.0', [apply, { ...traffic, atMs: 145_000 }], 0],
  ['the shop and a command', [apply, traffic, typed], 1],
  ['the same manifest, applied by the user', [{ ...apply, atMs: 31_250 }, traffic], 2],
  ['another run', [typed], 1],
])('counts the user’s inputs in %s', (_, inputs, count) => {
  expect(ownInputs({ inputs })).toHaveLength(count)
})

import { expect, test } from 'vitest'
import { Random } from '#workers/simulation/random.ts'
import { CpuAccount } from './cpu-account.ts'
import { NodeCpu } from './node-cpu.ts'

function machine(capacityMillis: number) {
  let due: [number, () => void] | undefined
  const node = new NodeCpu(capacityMillis, (atMs, task) => {
    due = [atMs, task]
  })
  const add = (limitMillis: number, weight = 1, steadyMillis = 0) => {
    const account = new CpuAccount(node, steadyMillis, 0)
    account.configure(limitMillis, weight, 0)
    return account
  }
  const runTo = (atMs: number) => {
    while (due && due[0] <= atMs) {
      const [, task] = due
      due = undefined
      task()
    }
  }
  return { add, runTo, hasTimer: () => due !== undefined }
}

test.each([
  { limit: 0, workMs: 25, atMs: 0, delayMs: 25 },
  { limit: 100, workMs: 5, atMs: 0, delayMs: 5 },
  { limit: 100, workMs: 25, atMs: 0, delayMs: 205 },
  { limit: 100, workMs: 25, atMs: 95, delayMs: 115 },
  { limit: 400, workMs: 200, atMs: 0, delayMs: 440 },
  { limit: 1, workMs: 2, atMs: 0, delayMs: 101 },
])('$workMs ms of work at $atMs ms under a limit of $limit take $delayMs ms', ({ limit, workMs, atMs, delayMs }) => {
  expect(machine(4000).add(limit).spend(workMs, atMs)).toBeCloseTo(delayMs)
})

test('only the periods in which work waits for the quota count as throttled', () => {
  const account = machine(4000).add(400)
  account.spend(200, 0)
  expect(account.stat(1000)).toMatchObject({ usedMs: 200, periods: 5, throttledPeriods: 4, throttledMs: 240 })
})

test('a busy loop is throttled in every period', () => {
  const stat = machine(4000).add(250, 1, 1000).stat(10_000)
  expect(stat).toMatchObject({ usedMs: 2500, periods: 100, throttledPeriods: 100, throttledMs: 7500 })
})

test('a full node is shared by weight, and what one container leaves goes to the others', () => {
  const { add, hasTimer } = machine(2000)
  const accounts = [add(0, 10, 200), add(0, 10, 4000), add(0, 20, 4000)]
  expect(accounts.map((one) => one.usedMs(1000))).toEqual([200, 600, 1200])
  accounts[2]?.close(1000)
  expect(accounts.map((one) => one.usedMs(2000))).toEqual([400, 2400, 1200])
  expect(hasTimer()).toBe(false)
})

test('a neighbor with a larger request slows a request, and one without does not', () => {
  const latencyBeside = (weight: number) => {
    const { add } = machine(2000)
    add(0, weight, 4000)
    return add(0, 4).spend(5, 0)
  }
  expect(latencyBeside(1)).toBe(5)
  expect(latencyBeside(40)).toBeCloseTo(25)
})

test.each([1, 2, 3, 4, 5, 6])('no container exceeds its limit, nor the node its size, with seed %i', (seed) => {
  const random = new Random(seed)
  const { add, runTo } = machine(2000)
  const limits = Array.from({ length: 5 }, () => random.pick([0, 0, 100, 700]))
  const accounts = limits.map((limit) => add(limit, 1 + random.below(40), random.pick([0, 1, 90, 3000])))
  for (let atMs = 0; atMs < 20_000; atMs += random.between(0, 4)) {
    runTo(atMs)
    const account = random.pick(accounts)
    if (account.waitMs(atMs) < 1500) account.spend(5, atMs, 2)
  }
  const used = accounts.map((one) => one.usedMs(20_000) / 20)
  for (const [index, limit] of limits.entries()) expect(used[index]).toBeLessThanOrEqual((limit || 2000) * 1.01)
  expect(used.reduce((sum, one) => sum + one)).toBeLessThanOrEqual(2000 * 1.003)
})

import { expect, it } from 'vitest'
import { invoke } from '../testing/invoke.ts'

const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

it('runs --seeds from --first and prints a JSON line for each, then a summary', async () => {
  const { code, stdout } = await invoke(
    'simulate --seeds 2 --first 5 --events 100 --topology 1x1,1 --faults none --jobs 1 --json',
  )
  const [first, second, summary] = linesOf(stdout)
  expect(first).toMatchObject({ seed: 5, topology: '1x1,1', violations: [], hashes: [first.hash, first.hash] })
  expect(second).toMatchObject({ seed: 6, violations: [] })
  expect(summary).toMatchObject({ failed: [], events: first.events + second.events })
  expect(code).toBe(0)
})

it('exits with 1 if no fault exposes the --canary', async () => {
  const { code, stdout } = await invoke(
    'simulate --seed 3 --until 5s --topology 1x1,1 --faults none --canary etcd-answers-before-sync',
  )
  expect(stdout).toMatch(/^seed 3: 1x1 with 1 worker.*\nthe planted bug was not found\n$/)
  expect(code).toBe(1)
})

it('stops at the seed that finds the --canary, and prints no test with --no-shrink', async () => {
  const { code, stdout } = await invoke(
    'simulate --seeds 20 --jobs 1 --events 15000 --topology 1x1,1 --faults power-loss --canary addresses-are-forgotten --no-shrink --json',
  )
  const [failed, last] = linesOf(stdout).slice(-2)
  expect(failed.violations[0]).toContain('has the address')
  expect(last).toEqual({ canary: 'addresses-are-forgotten', foundBySeed: failed.seed })
  expect(code).toBe(0)
})

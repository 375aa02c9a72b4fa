import { expect, it } from 'vitest'
import { createCluster } from '../node-sdk.ts'
import { compare } from './command.ts'
import { runSetUps } from './run-set-ups.ts'
import { readSetUps, type SetUp } from './set-ups.ts'

it('runs every set-up of the corpus, and detects each kind of failure', async () => {
  const broken: SetUp[] = [
    { name: 'invalid', image: '' },
    { name: 'crashing', image: 'redis', args: ['--no-such-flag'] },
    { name: 'unready', image: 'redis', port: 1 },
    { name: 'refused', image: 'redis', check: 'redis-cli -p 1 ping' },
  ]
  const corpus = readSetUps()
  expect(corpus.length).toBeGreaterThanOrEqual(100)
  expect(Object.fromEntries(await runSetUps({ createCluster }, [...corpus, ...broken]))).toEqual({
    invalid: expect.stringMatching(/^rejected: .*image: Required/s),
    crashing: expect.stringContaining('Bad directive'),
    unready: expect.stringContaining('0/1 Running'),
    refused: expect.stringMatching(/exited with 1: .*Connection refused/),
  })
}, 300_000)

it('counts only what worked on the baseline as a regression', () => {
  const failures = (...names: string[]) => new Map(names.map((name) => [name, 'cause']))
  expect(compare(5, failures('a', 'b'), failures('b')).hasRegressions).toBe(false)
  expect(compare(5, failures('a', 'b'), failures('b', 'c'))).toEqual({
    text: 'of 5 set-ups, 3 worked and 3 work now.\nNo longer working: 1\n  c: cause\nFailing in both: 1\n  b: cause\n',
    hasRegressions: true,
  })
})

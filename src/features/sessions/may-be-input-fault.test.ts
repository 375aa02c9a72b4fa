import { expect, it } from 'vitest'
import { currentRelease } from '#common/recording/releases.ts'
import { topologyOf } from '#common/recording/topologies.ts'
import { missingWorker } from '../../state/cluster/connection.ts'
import { mayBeInputFault } from './may-be-input-fault.ts'

const missingChunk = 'Failed to fetch dynamically imported module'

it.each([
  [currentRelease, missingWorker, false],
  [currentRelease, missingChunk, true],
  ['1.0.0', missingChunk, false],
  ['1.0.0', 'a bug', true],
])('judges a run of %s that fails with "%s"', (release, failure, expected) => {
  const inputs = [{ type: 'exec', line: 'kubectl get pods', atMs: 30_000 }] as const
  const run = {
    version: 2,
    seed: 1,
    topology: topologyOf(1),
    inputs,
    untilMs: 31_000,
    releases: [[0, release]],
  } as const
  expect(mayBeInputFault(run, failure)).toBe(expected)
})

import { expect, it, onTestFinished } from 'vitest'
import { forgetBranches, restoreBranches, savedBranches } from '#src/state/time/branches.ts'
import { topologyOf } from '#workers/cluster/topology.ts'
import { readBranches } from './read-branches.ts'

const runOf = (line: string) => ({
  version: 2,
  seed: 1,
  topology: topologyOf(1),
  inputs: [{ type: 'exec', line, atMs: 1 }],
  untilMs: 2,
})
const undoneOf = (line: string) => ({ recording: runOf(line), inputCount: 0 })
const branch = { name: 'A', recording: runOf('a'), partedAtMs: 1 }
const released = { current: 'B', others: [branch], undone: undoneOf('b') }

it.each([
  ['in the format of 0.7.0', released],
  [
    'with their Redo and displaced work',
    {
      ...released,
      others: [{ ...branch, undone: undoneOf('c') }],
      displaced: { redo: undoneOf('d'), commands: undoneOf('e') },
    },
  ],
])('opens and stores branches %s', (_, stored) => {
  onTestFinished(forgetBranches)
  restoreBranches(readBranches(stored))
  expect(savedBranches()).toMatchObject(stored)
})

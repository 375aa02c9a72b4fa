import { expect, it, onTestFinished, vi } from 'vitest'
import { rotatedSeeds } from './soak.ts'

it.each([
  ['0', 0, [10, 11]],
  ['1', 0, [12, 13]],
  ['2', 0, [14, 10]],
  ['1', 1, [14, 10]],
])('takes the seeds of rotation %s at offset %i', (rotation, offset, seeds) => {
  vi.stubEnv('SOAK_ROTATION', rotation)
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(rotatedSeeds(2, { first: 10, last: 14 }, offset)).toEqual(seeds)
})

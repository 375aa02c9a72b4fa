import { availableParallelism } from 'node:os'
import { beforeAll, it, vi } from 'vitest'
import { rotatedSeeds } from '../../workers/simulation/testing/soak.ts'
import { bundleCli, lessonsTimeoutMs, testWithBundle } from '../testing/bundled-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

const lessons = lessonsIn('public/lessons')
const partCount = 10
/** Each part has a process and a seed of its own. In ten rotations, a lesson meets every seed. */
const parts = Array.from({ length: partCount }, (_, part) =>
  rotatedSeeds(1, { first: 10, last: 19 }, part).map((seed) => ({ part, seed })),
).flat()

vi.setConfig({ maxConcurrency: availableParallelism() })
beforeAll(bundleCli, lessonsTimeoutMs)

it.concurrent.for(parts)(
  'part $part of the lessons passes under seed $seed',
  { timeout: lessonsTimeoutMs },
  async ({ seed, part }, { expect }) => {
    const own = lessons.filter((_, index) => index % partCount === part)
    const directories = own.map(({ directory }) => directory)
    const reports = await testWithBundle(directories, seed)
    for (const { id } of own)
      expect.soft(reports.get(id)).toEqual({ id, problems: [], setupOk: true, failsBefore: true, passesAfter: true })
  },
)

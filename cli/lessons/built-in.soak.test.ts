import { availableParallelism } from 'node:os'
import { beforeAll, it, vi } from 'vitest'
import { bundleCli, lessonsTimeoutMs, testWithBundle } from '../testing/bundled-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

const lessons = lessonsIn('public/lessons')
const seeds = Array.from({ length: 10 }, (_, index) => 10 + index)
/** All lessons together take too long for one process's timeout. */
const parts = [1, 2, 3, 4]

vi.setConfig({ maxConcurrency: availableParallelism() })
beforeAll(bundleCli, lessonsTimeoutMs)

it.concurrent.for(seeds.flatMap((seed) => parts.map((part) => ({ seed, part }))))(
  'part $part of the lessons passes under seed $seed',
  { timeout: lessonsTimeoutMs },
  async ({ seed, part }, { expect }) => {
    const own = lessons.filter((_, index) => parts[index % parts.length] === part)
    const directories = own.map(({ directory }) => directory)
    const reports = await testWithBundle(directories, seed, seed === seeds[0] ? [] : ['--skip-derived'])
    for (const { id } of own)
      expect.soft(reports.get(id)).toEqual({ id, problems: [], setupOk: true, failsBefore: true, passesAfter: true })
  },
)

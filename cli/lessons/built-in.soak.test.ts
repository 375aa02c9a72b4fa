import { availableParallelism } from 'node:os'
import { beforeAll, it, vi } from 'vitest'
import { bundleCli, lessonsTimeoutMs, testWithBundle } from '../testing/bundled-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

const lessons = lessonsIn('public/lessons')
const directories = lessons.map(({ directory }) => directory)
const seeds = Array.from({ length: 10 }, (_, index) => 10 + index)

vi.setConfig({ maxConcurrency: availableParallelism() })
beforeAll(bundleCli, lessonsTimeoutMs)

it.concurrent.for(seeds)(
  'every lesson passes under seed %i',
  { timeout: lessonsTimeoutMs },
  async (seed, { expect }) => {
    const reports = await testWithBundle(directories, seed, seed === seeds[0] ? [] : ['--skip-derived'])
    for (const { id } of lessons)
      expect.soft(reports.get(id)).toEqual({ id, problems: [], setupOk: true, failsBefore: true, passesAfter: true })
  },
)

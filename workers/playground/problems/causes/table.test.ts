import { beforeAll, expect, it } from 'vitest'
import type { Recording } from '../../../contract/recording.ts'
import { TestRun } from '../../saved/testing/test-run.ts'
import { reproductions } from './testing/reproductions.ts'

let empty: Recording
beforeAll(async () => {
  const run = await TestRun.start(2)
  await run.sh('sleep 1')
  empty = await run.api.recording()
}, 120_000)

it.each(Object.entries(reproductions))('finds %s, and nothing else', async (cause, { script, seconds }) => {
  const run = await TestRun.restore(empty)
  await run.sh(`${script}\nsleep ${seconds}`)
  const problems = await run.api.problems()
  expect(problems.map((problem) => problem.cause)).toEqual([cause])
  expect(problems[0]?.title.ko).toMatch(/[가-힣]/)
  expect(JSON.stringify(problems)).not.toMatch(/undefined|[이을은과]\([가를는와]\)/)
})

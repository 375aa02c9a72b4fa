import { expect, it } from 'vitest'
import type { Frame } from '../../contract/frame.ts'
import { TestRun } from '../saved/testing/test-run.ts'

it('sends no views to a host that skips them, and the changed ones once it reads them', async () => {
  const run = await TestRun.start(1)
  expect(await run.sh('kubectl create configmap early')).toBe('configmap/early created')
  expect(run.frame).toMatchObject({ objects: [], machines: [], messages: [], trace: [] })

  const frames: Frame[] = []
  run.onFrame = (frame) => frames.push(frame)
  await run.advance(1)
  expect(frames.flatMap(({ objects }) => objects.map(({ name }) => name))).toContain('early')
  expect(frames.flatMap(({ machines }) => machines.map(({ name }) => name))).toContain('worker-1')
})

import { expect, it } from 'vitest'
import type { Heartbeat, NodePod } from '#workers/contract/view-models/node.ts'
import { hasStaleStatus } from './staleness.ts'

it('distrusts Ready after a missed heartbeat or an exit', () => {
  const pod = { summary: { isReady: true } } as NodePod
  const heartbeat = { renewedAtMs: 0 } as Heartbeat
  expect(hasStaleStatus([pod], heartbeat, 10_000)).toBe(false)
  expect(hasStaleStatus([pod], heartbeat, 20_000)).toBe(true)
  expect(hasStaleStatus([{ ...pod, exited: [{ name: 'web', code: 1 }] }], heartbeat, 0)).toBe(true)
})

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { CauseStep } from '../../workers/contract/causes.ts'
import type { Frame } from '../../workers/contract/frame.ts'
import type { TraceLine } from '../../workers/contract/views.ts'
import { followCluster } from '../state/cluster/cluster-store.ts'
import { fallSilent, useNarration } from '../state/narration/narration.ts'
import { emptyFrame } from '../state/testing/empty-frame.ts'
import { setConnected } from './commands.ts'
import type { Connected } from './connect.ts'
import { startNarrator } from './narrator.ts'

const line = (id: number, atMs: number): TraceLine => ({
  id,
  atMs,
  cause: 0,
  root: 1,
  type: 'write',
  source: '',
  text: `record ${id}`,
  about: '',
})
const stepOf = (id: number, atMs: number): CauseStep => ({
  ...line(id, atMs),
  fact: { key: 'created', values: { kind: 'Pod', name: 'web' } },
})
const atMsOf = new Map<number, number>()

let number = 0
function show(change: Partial<Frame>): void {
  for (const { id, atMs } of change.trace ?? []) atMsOf.set(id, atMs)
  const headMs = change.nowMs ?? 0
  followCluster({ ...emptyFrame(), number: ++number, headMs, rate: 1, playing: true, seed: 1, booted: true, ...change })
}
const narrated = () => useNarration.getState().steps.map(({ id }) => id)

let stop = () => {}
beforeEach(() => {
  number = 0
  fallSilent()
  const describeRecord = async (id: number) => stepOf(id, atMsOf.get(id) ?? 0)
  setConnected({ api: () => ({ describeRecord }) } as unknown as Connected)
  show({})
  stop = startNarrator()
})
afterEach(() => stop())

it('a sentence stays when time is stopped to read it, however fast it went', async () => {
  show({ nowMs: 30_000, rate: 10, speed: 10, trace: [line(1, 29_900)] })
  await vi.waitFor(() => expect(narrated()).toEqual([1]))
  show({ nowMs: 40_000, rate: 0, playing: false })
  expect(narrated()).toEqual([1])
})

it('nothing is told of what happened long before the moment that is looked at', async () => {
  show({ nowMs: 60_000, rate: 0, playing: false, trace: [line(1, 34_000)] })
  await new Promise((resolve) => setTimeout(resolve, 20))
  expect(narrated()).toEqual([])
})

it('what was told is over when the cluster runs ahead', async () => {
  show({ nowMs: 30_000, trace: [line(1, 29_900)] })
  await vi.waitFor(() => expect(narrated()).toEqual([1]))
  show({ nowMs: 90_000, goalMs: 3_600_000 })
  expect(narrated()).toEqual([])
})

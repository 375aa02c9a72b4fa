import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import type { ClusterApi } from '../../workers/contract/cluster-api.ts'
import type { RecordedInput, Recording } from '../../workers/contract/recording.ts'
import { useConnection } from '../state/cluster/connection.ts'
import { useRunProblems } from '../state/storage/run-problems.ts'
import { emptyFrame } from '../state/testing/empty-frame.ts'
import { recording as currentRecording, exec, setConnected, setFileSaver, startOver } from './commands.ts'
import type { ClusterLink } from './connect.ts'
import { type Connected, connect } from './connection.ts'
import { openFakeCluster } from './testing/fake-cluster.ts'

const recording: Recording = { version: 1, seed: 5, topology: { machines: [] }, inputs: [], untilMs: 0 }
let connected: Connected | undefined

afterEach(() => connected?.close())

const phase = () => useConnection.getState().connection.phase

/** Opens fake clusters one after another, and remembers what each was started with. */
function clusters(change: (api: ClusterApi, number: number) => Partial<ClusterApi>) {
  const started: Recording[] = []
  const crash: (() => void)[] = []
  const open = (): ClusterLink => {
    const link = openFakeCluster(new URLSearchParams('fake=empty'))
    const api = { ...link.api, ...change(link.api, started.length) }
    return {
      ...link,
      api: {
        ...api,
        start: (run, onFrame) => {
          started.push(run)
          return api.start(run, onFrame)
        },
      },
      onCrash: (handler) => void crash.push(handler),
    }
  }
  return { open, started, crash }
}

test('a hung worker is detected and replaced by one that replays the run', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  let hangs = false
  const kept: Recording = { ...recording, inputs: [{ atMs: 1, type: 'exec', line: 'kubectl get pods' }] }
  const { open, started } = clusters((api, number) => ({
    ping: () => (hangs && number === 0 ? new Promise<void>(() => undefined) : api.ping()),
    recording: async () => kept,
  }))
  connected = connect(recording, open, () => undefined)
  await vi.waitFor(() => expect(phase()).toBe('live'))
  await connected.keep()
  await connected.api().pause()
  hangs = true
  await vi.advanceTimersByTimeAsync(33_000)
  await vi.waitFor(() => expect(phase()).toBe('restored'), { timeout: 4000 })
  expect(started).toHaveLength(2)
  expect(started[1]?.inputs).toEqual(kept.inputs)
  expect(started[1]?.untilMs).toBeGreaterThan(40_000)
})

test('a worker that spends seconds booting machines is not considered hung', async () => {
  const { open, started } = clusters((api) => ({
    ping: () => new Promise(() => undefined),
    start: async (run, onFrame) => {
      onFrame({ ...emptyFrame(), number: 1 })
      await new Promise((resolve) => setTimeout(resolve, 3000))
      return api.start(run, onFrame)
    },
  }))
  connected = connect(recording, open, () => undefined)
  await connected.begun
  expect(started).toHaveLength(1)
})

test('a crashed worker is replaced immediately, and abandoned after the third crash', async () => {
  const { open, started, crash } = clusters(() => ({}))
  connected = connect(recording, open, () => undefined)
  await vi.waitFor(() => expect(phase()).toBe('live'))
  for (let i = 0; i < 3; i++) {
    crash.at(-1)?.()
    await vi.waitFor(() => expect(phase()).toBe('restored'))
  }
  expect(started).toHaveLength(4)
  crash.at(-1)?.()
  await vi.waitFor(() => expect(phase()).toBe('failed'))
})

test('a command that still runs when the worker crashes is run again', async () => {
  const inputs: RecordedInput[] = []
  const { open, started, crash } = clusters(() => ({
    exec: (line) => {
      inputs.push({ atMs: 1, type: 'exec', line })
      return new Promise(() => undefined)
    },
    recording: async () => ({ ...recording, inputs: [...inputs] }),
  }))
  connected = connect(recording, open, () => undefined)
  setConnected(connected)
  await vi.waitFor(() => expect(phase()).toBe('live'))
  const rejected = expect(exec('kubectl get pods -w')).rejects.toThrow('The simulation stopped')
  await connected.api().recording()
  crash.at(-1)?.()
  await rejected
  await vi.waitFor(() => expect(phase()).toBe('restored'))
  expect(started[1]?.inputs).toEqual([{ atMs: 1, type: 'exec', line: 'kubectl get pods -w' }])
})

test('a run that hangs again in its replay is stopped, with the input that the worker never confirmed', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const never = () => new Promise<never>(() => undefined)
  const { open, started } = clusters((_, number) => ({
    ping: never,
    exec: never,
    recording: never,
    start: number === 0 ? async () => 'unknown' : never,
  }))
  connected = connect(recording, open, () => undefined)
  setConnected(connected)
  await connected.begun
  const rejected = expect(exec('hang', 2)).rejects.toThrow('The simulation stopped')
  const saved = currentRecording()
  await vi.advanceTimersByTimeAsync(70_000)
  await rejected
  expect(useConnection.getState().connection).toMatchObject({ phase: 'failed', why: 'hung' })
  expect(started).toHaveLength(2)
  expect((await saved).inputs).toEqual([{ atMs: 0, type: 'exec', line: 'hang', terminal: 2 }])
})

test('a cluster that cannot start reports why', async () => {
  const { open } = clusters(() => ({ start: () => Promise.reject(new Error('no such machine')) }))
  connected = connect(recording, open, () => undefined)
  await vi.waitFor(() =>
    expect(useConnection.getState().connection).toEqual({ phase: 'failed', message: 'no such machine' }),
  )
})

test('a large checkpoint is fetched less often, and never while the last request is unanswered', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const replies: ((run: Recording) => void)[] = []
  const { open } = clusters(() => ({
    ping: async () => undefined,
    recording: () => new Promise((resolve) => replies.push(resolve)),
  }))
  connected = connect(recording, open, () => undefined)
  await connected.begun
  await vi.advanceTimersByTimeAsync(30_000)
  expect(replies).toHaveLength(1)
  replies[0]?.({ ...recording, checkpoint: { atMs: 0, inputCount: 0, replayCost: 0, state: 'A'.repeat(8_000_000) } })
  await vi.advanceTimersByTimeAsync(15_000)
  expect(replies).toHaveLength(1)
  await vi.advanceTimersByTimeAsync(5000)
  expect(replies).toHaveLength(2)
})

test('an autosave that fails in the worker is reported until one succeeds, and still keeps the input', async () => {
  const save = vi.fn(async () => recording).mockRejectedValueOnce(new Error('out of memory'))
  const onKept = vi.fn<(run: Recording) => void>()
  connected = connect(recording, clusters(() => ({ recording: save })).open, () => undefined, onKept)
  await connected.begun
  await expect(connected.keep({ type: 'exec', line: 'ls' })).rejects.toThrow('out of memory')
  expect(onKept.mock.lastCall?.[0].inputs).toMatchObject([{ line: 'ls' }])
  expect(useRunProblems.getState().problem).toEqual({ type: 'autosave', detail: 'out of memory' })
  await connected.keep()
  expect(useRunProblems.getState().problem).toBeUndefined()
})

test('a command that waited for a rewind goes ahead of the autosave', async () => {
  const calls: string[] = []
  const { open } = clusters(() => ({
    exec: async () => {
      calls.push('exec')
      return 0
    },
    recording: async () => {
      calls.push('autosave')
      return recording
    },
  }))
  connected = connect(recording, open, () => undefined)
  setConnected(connected)
  await connected.begun
  let reading: Promise<void> | undefined
  setFileSaver({
    catchUp: () => (reading ??= new Promise((resolve) => setTimeout(resolve))),
    send: () => undefined,
    follow: () => undefined,
  })
  onTestFinished(() => setFileSaver({ catchUp: () => undefined, send: () => undefined, follow: () => undefined }))
  await Promise.all([startOver(recording, true), exec('true')])
  expect(calls).toEqual(['exec', 'autosave', 'autosave'])
})

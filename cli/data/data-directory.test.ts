import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { topologyOf } from '../../workers/cluster/topology.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import { RunSaver } from '../../workers/playground/saved/run-saver.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { BridgedCluster } from '../bridge/testing/bridged-cluster.ts'
import { DataDirectory } from './data-directory.ts'

const api = '/api/v1/namespaces/default'
const request = (id: number) =>
  ({ type: 'request', id, request: { method: 'GET', path: '/', headers: {} }, atMs: id }) as const
const first: Recording = { version: 2, seed: 1, topology: topologyOf(1), inputs: [request(1)], untilMs: 1 }
let path: string
let warnings: string[]
const file = (name: string) => join(path, name)
const warn = (warning: string): void => void warnings.push(warning)
const damaged = { atMs: 1, inputCount: 0, replayCost: 0, state: 'AAAA.1' }
const stored = () => JSON.parse(readFileSync(file('recording.json'), 'utf8')) as Recording

function use<T>(action: (data: DataDirectory) => T): T {
  const data = new DataDirectory(path, warn)
  try {
    return action(data)
  } finally {
    data.close()
  }
}

beforeEach(() => {
  path = realpathSync(mkdtempSync(join(tmpdir(), 'wheelhouse-data-')))
  warnings = []
})
afterEach(() => rmSync(path, { recursive: true }))

it('reads a recording that Windows PowerShell saved as UTF-16', () => {
  writeFileSync(file('recording.json'), `\ufeff${JSON.stringify(first)}`, 'utf16le')
  expect(use((data) => data.read())).toMatchObject(first)
})

it('says where a recording is not valid JSON', () => {
  writeFileSync(file('recording.json'), '{"version":2,}')
  expect(() => use((data) => data.read())).toThrow(/invalid JSON.*position 13/)
})

it('keeps the work that follows a torn line', () => {
  use((data) => data.reset(first))
  appendFileSync(file('inputs.jsonl'), '{"type":"requ')
  use((data) => {
    data.reset(data.read() as Recording)
    data.append(request(2))
  })
  expect(use((data) => data.read())?.inputs).toEqual([request(1), request(2)])
  expect(warnings).toEqual([expect.stringContaining('skipped incomplete line 3')])
})

it('recovers an input that release 0.1.0 appended to a torn line', () => {
  use((data) => data.reset({ ...first, version: 1 }))
  appendFileSync(file('inputs.jsonl'), `{"type":"requ${JSON.stringify(request(2))}\n${JSON.stringify(request(3))}\n`)
  expect(use((data) => data.read())?.inputs).toEqual([request(1), request(2), request(3)])
})

it.each([
  ['recording.json', ''],
  ['recording.json', '{"version":2,"se'],
  ['inputs.jsonl', ''],
  ['inputs.jsonl', '{"vers'],
])('opens from the other file if %s is %j', (name, text) => {
  use((data) => data.reset(first))
  writeFileSync(file(name), text)
  expect(use((data) => data.read())).toEqual(first)
  expect(existsSync(file(`${name}.damaged`))).toBe(text !== '')
})

it.each(['recording.json', 'inputs.jsonl'])('reads a fault on a machine that a command added, without %s', (name) => {
  const inputs = [
    { type: 'exec', line: 'minikube node add', atMs: 1 },
    { type: 'chaos', fault: { type: 'power', machine: 'minikube-m02', on: false }, atMs: 1 },
  ] as const
  use((data) => data.reset({ ...first, inputs }))
  rmSync(file(name))
  expect(use((data) => data.read())?.inputs).toEqual(inputs)
})

it('does not start if it cannot read an existing file', () => {
  writeFileSync(file('recording.json'), '{"version":3}')
  expect(() => use((data) => data.read())).toThrow('recording.json is not a recording: invalid version')
})

it('admits one server at a time, and takes over the lock of one that has died', () => {
  expect(() => use(() => use(() => {}))).toThrow('is in use by another server')
  writeFileSync(file('lock'), `${process.ppid}\n${file('lock')}\n`)
  expect(() => use(() => {})).toThrow(`process ${process.ppid}`)
  writeFileSync(file('lock'), `${2 ** 30}\n${file('lock')}\n`)
  expect(use((data) => data.read())).toBeUndefined()
})

it.each(['my notes\n', '4711\n'])('keeps a file of the user that is named lock and holds %j', (text) => {
  writeFileSync(file('lock'), text)
  expect(() => use(() => {})).toThrow('is not a lock of Wheelhouse')
  expect(readFileSync(file('lock'), 'utf8')).toBe(text)
})

it('converts a directory of release 0.1.0 and keeps the original', async () => {
  cpSync('e2e/released/de8cba8/saved/serve-data', path, { recursive: true })
  const original = readFileSync(file('inputs.jsonl'), 'utf8')
  for (const _format of [1, 2]) {
    const cluster = await BridgedCluster.start(path)
    expect((await cluster.send('GET', `${api}/configmaps/settings`)).text).toContain('"v":"2"')
    expect((await cluster.send('GET', `${api}/pods/web-5d79f54576-msfqf`)).text).toContain('"track":"canary"')
    await cluster.stop()
    // No base: the conditional PUT was replayed, although its resourceVersion is another now.
    expect([stored().version, stored().base]).toEqual([2, undefined])
  }
  expect(readFileSync(file('inputs.jsonl.unconverted'), 'utf8')).toBe(original)
})

it('opens a directory of release 0.2.0 whose log is ahead of its recording', async () => {
  cpSync('e2e/released/12b69d0/saved/serve-data', path, { recursive: true })
  const cluster = await BridgedCluster.start(path)
  expect((await cluster.send('GET', `${api}/configmaps/settings`)).text).toContain('"v":"2"')
  expect((await cluster.send('GET', `${api}/pods/web-5d79f54576-7kbc9`)).text).toContain('"track":"canary"')
  await cluster.stop()
})

it.each(['recording.json', 'inputs.jsonl'])('takes the base from the other file if it is damaged in %s', (name) => {
  const { checkpoint: base } = JSON.parse(readFileSync('e2e/released/12b69d0/saved/serve-data/recording.json', 'utf8'))
  use((data) => data.reset({ ...first, base }))
  writeFileSync(file(name), readFileSync(file(name), 'utf8').replace(base.state, damaged.state))
  expect(use((data) => data.read())?.base).toEqual(base)
  expect(warnings).toEqual([expect.stringContaining(file(`${name}.damaged`))])
})

it('does not start or change its files if it cannot read the base', async () => {
  use((data) => data.reset({ ...first, base: damaged }))
  const log = readFileSync(file('inputs.jsonl'), 'utf8')
  await expect(BridgedCluster.start(path)).rejects.toThrow('base checkpoint cannot be read (invalid checksum)')
  expect([stored().base, readFileSync(file('inputs.jsonl'), 'utf8')]).toEqual([damaged, log])
})

async function fillLog(cluster: BridgedCluster): Promise<void> {
  const body = JSON.stringify({ metadata: { name: 'big' }, data: { text: 'x'.repeat(900_000) } })
  for (let i = 0; i < 19; i++) await cluster.send('POST', `${api}/configmaps`, body)
}

it('keeps a long log if the new checkpoint cannot be read, and copies that checkpoint at the next start', async () => {
  const cluster = await BridgedCluster.start(path, warn)
  const { base } = stored()
  const { save } = RunSaver.prototype
  const spy = vi.spyOn(RunSaver.prototype, 'save').mockImplementation(async function (this: RunSaver, freshness) {
    const run = await (await save.call(this, freshness)).result
    const checkpoint = { ...run.checkpoint, ...damaged, inputCount: run.inputs.length }
    return { result: Promise.resolve({ ...run, checkpoint }) }
  })
  onTestFinished(() => spy.mockRestore())
  await fillLog(cluster)
  await vi.waitFor(() => expect(warnings).not.toEqual([]), 20_000)
  await cluster.stop()
  spy.mockRestore()
  const original = stored()
  expect(original.base).toEqual(base)
  const again = await BridgedCluster.start(path, warn)
  expect((await again.send('GET', `${api}/configmaps/big`)).status).toBe(200)
  await again.stop()
  expect(JSON.parse(readFileSync(file('recording.json.damaged'), 'utf8')).checkpoint).toEqual(original.checkpoint)
  expect(warnings).toEqual([
    expect.stringContaining('the log is kept, because a new checkpoint cannot be read'),
    expect.stringMatching(/latest checkpoint cannot be read .*recording\.json\.damaged$/),
  ])
})

it('replaces a long log with a checkpoint, also in a named kind cluster', async () => {
  const run = await TestRun.start(0, 'kind')
  await run.sh('kind create cluster --name harbor')
  writeFileSync(file('recording.json'), JSON.stringify(await run.api.recording()))
  const cluster = await BridgedCluster.start(path)
  await fillLog(cluster)
  await vi.waitFor(() => expect(stored().base).toBeDefined(), 20_000)
  await cluster.stop()
  expect(stored().inputs.length).toBeLessThan(3)
  const again = await BridgedCluster.start(path)
  expect((await again.send('GET', `${api}/configmaps/big`)).status).toBe(200)
  await again.stop()
})

import { createHash } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { defaultRecording } from '../../app/runs/default-recording.ts'
import { NotARecording } from '../../bridge/read-recording.ts'
import { isRunLink } from '../../state/route/route.ts'
import { IncompleteLink, longestLink, packRun, unpackRun } from './run-link.ts'

const recording = {
  ...defaultRecording('?seed=42&workers=5'),
  inputs: [
    { atMs: 31_000.123456789, type: 'exec', line: 'kubectl create deployment 웹 --image=nginx' } as const,
    { atMs: 40_000, type: 'chaos', fault: { type: 'power', machine: 'worker-5', on: false } } as const,
  ],
  untilMs: 61_234.5678,
  hash: '00ff00ff00ff00ff',
}
const view = {
  camera: { x: 10, y: -20.5, zoom: 1.25 },
  file: { name: 'a.yaml', text: 'kind: Pod\n' },
  marker: 'machine:worker-1',
}
const packed = (value: unknown) => `#w1:${deflateRawSync(JSON.stringify(value)).toString('base64url')}`

/** Enough different texts for some runs to compress to a last `_`, or `-`. */
const scripts = Array.from({ length: 3000 }, (_, index) =>
  createHash('shake128', { outputLength: index % 900 })
    .update(`${index}`)
    .digest(index % 2 ? 'hex' : 'base64'),
)

describe('a run as a link', () => {
  test('round-trips unchanged: exact times, file, camera and marker', async () => {
    const shared = { recording, view, name: 'Node death' }
    const link = await packRun(shared)
    expect(isRunLink(link)).toBe(true)
    expect(link).toMatch(/^#w1:[\w-]+$/)
    expect(await unpackRun(link)).toEqual(shared)
  })

  test('of the default cluster with a few actions is short enough for a QR code', async () => {
    expect((await packRun({ recording, view, name: '' })).length).toBeLessThan(700)
  })

  test.each([
    [3, '1.36'],
    [[3, '1.34'], '1.34'],
  ])('with the topology %j has nodes at %s', async (topology, version) => {
    const shared = await unpackRun(packed({ version: 2, seed: 1, topology, inputs: [], untilMs: 0 }))
    expect(shared.recording.topology.kubernetesVersion).toBe(version)
  })

  test('of a custom topology includes its machines', async () => {
    const machines = recording.topology.machines.map((machine) => ({ ...machine, cpuMillis: 16_000 }))
    const own = { recording: { ...recording, topology: { ...recording.topology, machines } }, view: {}, name: '' }
    expect(await unpackRun(await packRun(own))).toEqual(own)
  })

  test.each([
    ['no run', '#trace'],
    ['another packing', '#w2:abc'],
    ['nothing in it', '#w1:'],
    ['noise', '#w1:AAAA____zzzz'],
    ['a list', packed([])],
    ['a run that is none', packed({ version: 1, seed: 1, topology: 3, inputs: 'all', untilMs: 0 })],
    ['more machines than there can be', packed({ version: 1, seed: 1, topology: 1e9, inputs: [], untilMs: 0 })],
    ['more than it says', `#w1:${deflateRawSync(Buffer.alloc(9_000_000, 32)).toString('base64url')}`],
    ['a length beyond measure', `#w1:${'A'.repeat(2 * longestLink)}`],
  ])('is rejected with %s', async (_, link) => {
    await expect(unpackRun(link)).rejects.toThrow(NotARecording)
  })

  test('ends in a letter or a digit', async () => {
    const links = await Promise.all(
      scripts.slice(0, 300).map((script) => packRun({ recording, view, name: '', script })),
    )
    expect(links.filter((link) => !/[a-z\d]$/i.test(link))).toEqual([])
    const padded = links.filter((link) => inflateRawSync(Buffer.from(link.slice(4), 'base64url')).at(-1) === 32)
    expect((await unpackRun(padded[0] ?? '')).recording).toEqual(recording)
  })

  test.each(['_', '-'])('of an earlier release opens without its last %s', async (last) => {
    const link =
      scripts
        .map((script) => packed({ version: 2, seed: 1, topology: 3, inputs: [], untilMs: 0, script }))
        .find((one) => one.endsWith(last)) ?? expect.unreachable()
    expect(await unpackRun(link.replace(/[-_]+$/, ''))).toEqual(await unpackRun(link))
  })

  test.each(['.', ').'])('opens with the %s of a sentence', async (end) => {
    expect((await unpackRun(packed(recording) + end)).recording).toEqual(recording)
  })

  test.each([5, 6, 7, 8, 300])('is incomplete without its last %i characters', async (count) => {
    const link = await packRun({ recording, view, name: '' })
    await expect(unpackRun(link.slice(0, -count))).rejects.toThrow(IncompleteLink)
  })

  test('keeps only the valid parts of a view', async () => {
    const odd = { camera: { x: 1e99, y: 0, zoom: 1 }, file: { name: 5 }, right: ['x'], marker: 'machine:a', atMs: -1 }
    const { view: read } = await unpackRun(packed({ ...recording, view: odd }))
    expect(read).toEqual({ marker: 'machine:a' })
  })
})

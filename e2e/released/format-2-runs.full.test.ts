// Runs saved by releases 0.2.0 (12b69d0), 0.3.0 (e4981b1), 0.4.0 (7d506bd), 0.5.0 (also ab1cb6d), 0.6.0 (also ff975c8),
// 0.7.0 (also 218ec32), 1.0.0 (also cfe5aba), 1.1.0 (also b43722e), 1.2.0 (also 6509caa) and 1.3.0 (also a2e58a1)
// have to open whole. Never regenerate these files.
//
// A converter is frozen, and converting costs more than opening. So each run is converted once, and today's engine opens the
// result in both of its ways. The soak tests, which run before a release, also convert each from its inputs and its checkpoint.
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readRecording } from '../../common/recording/read-recording.ts'
import { frozenRelease } from '../../common/recording/releases.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import { posixQuote } from '../../workers/os/shell/syntax/quoting.ts'
import { convertRun } from '../../workers/playground/saved/convert-run.ts'
import { TestRun, testPlatform } from '../../workers/playground/saved/testing/test-run.ts'
import { isSoak } from '../../workers/simulation/testing/soak.ts'
import { actualOutcome, expectedOutcome, fixture, nodeVersions } from './outcome.ts'

/** A command, and what it printed in the cluster that was saved. */
type Probe = { readonly line: string; readonly stdout: string }

const withOtherReleaseSecrets = ['helm-releases', 'runtimes-added-machines', 'image-volumes-from-checkpoint']

const runs = {
  '12b69d0': [
    'bare-kubeadm-flannel',
    'files-and-volumes',
    'helm-releases',
    'long-from-checkpoint',
    'runtimes-added-machines',
    'vagrant-docker',
  ],
  e4981b1: ['build-registry-secret', 'data-from-checkpoint', 'real-downloads', 'traffic-shop'],
  '7d506bd': ['cloned-repository', 'described-stand-ins', 'no-effect-from-checkpoint'],
  '0.5.0': ['built-express-redis', 'scheduler-from-checkpoint'],
  ab1cb6d: ['controller-from-checkpoint', 'express-redis-built', 'stand-in-layers-described-cluster'],
  '0.6.0': ['kind-chart-waves'],
  ff975c8: ['dock-from-checkpoint', 'shop-by-hand'],
  '0.7.0': ['minikube-databases'],
  '218ec32': ['kind-named', 'kind-rows-from-checkpoint', 'minikube-by-hand', 'two-releases'],
  '1.0.0': ['files-and-policies'],
  cfe5aba: ['files-by-hand', 'image-volumes-from-checkpoint', 'stopped-in-0.7.0'],
  '1.1.0': ['image-volume-and-tags'],
  b43722e: ['pinned-images-from-checkpoint'],
  '1.2.0': ['sidecar-and-quota'],
  '6509caa': ['results-that-will-change'],
  '1.3.0': ['assumed-calls'],
  a2e58a1: ['load-and-version'],
}

/** The kubelets' version in each run's checkpoint, where it is not v1.36.2. */
const otherVersions: Readonly<Record<string, string>> = {
  'bare-kubeadm-flannel': 'v1.36.4',
  'files-and-volumes': 'v1.35.2',
  'vagrant-docker': 'v1.18.4',
}

/** Runs a command as the SDK's `exec` does, which recorded the probes. */
async function outputOf(run: TestRun, line: string): Promise<{ stdout: string; stderr: string }> {
  const output = { stdout: '', stderr: '' }
  run.api.onOutput = ({ stream, text, terminal }) => {
    if (!terminal && !text.startsWith('\x1b]777;')) output[stream] += text
  }
  await run.sh(`eval ${posixQuote(line)} </dev/null`)
  return output
}

/** The recordings anywhere in a session file or a dump of browser storage. */
function recordingsIn(value: unknown): Recording[] {
  if (typeof value !== 'object' || value === null) return []
  return 'topology' in value && 'inputs' in value ? [value as Recording] : Object.values(value).flatMap(recordingsIn)
}

describe.each(Object.entries(runs).flatMap(([release, names]) => names.map((name) => [name, release] as const)))(
  'the format 2 run %s of %s',
  (name, release) => {
    const saved = JSON.parse(fixture(`${release}/runs/${name}.recording.json`)) as Recording
    const expectObjects = async (run: TestRun, expected = expectedOutcome(name, release)): Promise<void> => {
      const outcome = await run.api.outcome()
      expect(actualOutcome(outcome)).toEqual(expected)
      expect(nodeVersions(outcome)).toEqual([otherVersions[name] ?? 'v1.36.2'])
    }
    const expectProbes = async (run: TestRun): Promise<void> => {
      for (const { line, stdout } of JSON.parse(fixture(`${release}/runs/${name}.probes.json`)) as Probe[]) {
        const result = await outputOf(run, line)
        expect.soft(result.stdout, `${line}\n${result.stderr}`).toBe(stdout)
      }
    }

    // The frozen release's own checkpoints need no converter, so only a link takes its runs there.
    const isLinkTested = isSoak || saved.checkpoint?.release === frozenRelease || name === 'helm-releases'

    if (isLinkTested)
      it('has its objects and output without any checkpoint, as in a link', async () => {
        const run = await TestRun.open({ ...saved, base: undefined, checkpoint: undefined })
        const expected = expectedOutcome(name, release)
        // A release's Secret holds the files of its chart, and a time in milliseconds, which differs without the run's base.
        if (withOtherReleaseSecrets.includes(name))
          for (const id of Object.keys(expected).filter((one) => one.includes('/sh.helm.release.')))
            Object.assign(expected[id] as object, { data: { release: expect.any(String) } })
        await expectObjects(run, expected)
        expect(run.replayed).toMatch(/^(same|equivalent|restored)$/)
        await expectProbes(run)
      })

    it('has its objects and output as it was saved, and from the converted checkpoint', async () => {
      const { recording, replayed, unreadable } = await convertRun(readRecording(saved), { platform: testPlatform })
      expect({ replayed, unreadable }).toEqual({
        replayed: expect.stringMatching(/^(same|equivalent|restored)$/),
        unreadable: [],
      })
      const run = await TestRun.open(recording)
      expect(run.replayed).toMatch(/^(same|equivalent|restored)$/)
      if (saved.base) expect(run.frame.recordedFromMs).toBeGreaterThan(saved.base.atMs)
      for (const opened of run.replayed === 'restored' ? [run] : [run, await TestRun.restore(recording)]) {
        await expectObjects(opened)
        // On Docker, some routes between the nodes return only seconds after a restore.
        if (name === 'vagrant-docker') await opened.advance(30_000)
        await expectProbes(opened)
      }
    })

    if (isSoak)
      it('has its objects and output when the converter restores its checkpoint', async () => {
        const run = await TestRun.restore(saved)
        await expectObjects(run)
        await expectProbes(run)
      })
  },
)

const listed = Object.entries(runs).flatMap(([release, names]) => names.map((name) => `${release}/runs/${name}.`))
const otherFiles = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.json') && !listed.some((prefix) => file.startsWith(prefix)))
  .filter((file) => fixture(file).includes('"replayCost"'))

it.each(otherFiles)('restores every checkpoint in %s', async (file) => {
  const restored = new Set<string>()
  for (const recording of recordingsIn(JSON.parse(fixture(file))))
    for (const checkpoint of [recording.base, recording.checkpoint]) {
      if (!checkpoint || restored.has(checkpoint.state)) continue
      const inputs = recording.inputs.slice(0, checkpoint.inputCount)
      // Undo can leave a run with fewer inputs than its checkpoint has seen.
      const end = { inputs, untilMs: checkpoint.atMs, checkpoint: { ...checkpoint, inputCount: inputs.length } }
      expect((await TestRun.restore({ ...recording, ...end })).replayed).toBe('restored')
      restored.add(checkpoint.state)
    }
  expect(restored.size).toBeGreaterThan(0)
})

it('opens a link of 0.5.0 whose MySQL rollout would be stuck in later releases', async () => {
  const run = await TestRun.open(JSON.parse(fixture('ab1cb6d/runs/mysql-restarted.recording.json')))
  expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome('mysql-restarted', 'ab1cb6d'))
})

it('has the Helm and Argo CD hooks of an install that 0.5.0 saved', async () => {
  const run = await TestRun.open(JSON.parse(fixture('0.5.0/runs/installed-hooks.recording.json')))
  expect(run.replayed).toBe('restored')
  expect(await run.sh('kubectl get pods --sort-by=.metadata.creationTimestamp -o name | xargs')).toBe(
    'pod/migrate-g8nmw pod/prepare-qzk9r pod/notify-7sjnz',
  )
})

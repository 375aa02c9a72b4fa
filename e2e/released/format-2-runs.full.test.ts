// Runs saved by releases 0.2.0 (12b69d0), 0.3.0 (e4981b1), 0.4.0 (7d506bd), 0.5.0 (also ab1cb6d), 0.6.0 (also ff975c8) and
// 0.7.0 have to open whole. Never regenerate these files.
import { describe, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { actualOutcome, expectedOutcome, fixture } from './outcome.ts'

/** A command, and what it printed in the cluster that was saved. */
type Probe = { readonly line: string; readonly stdout: string }

/**
 * A replay would give the user other files than those saved: today's `helm create` scaffold, and today's image configuration in
 * an archive. These runs must fall back to their checkpoints. Their probes must also hold after a replay alone.
 */
const withChangedFiles = ['helm-releases', 'runtimes-added-machines']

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
}

describe.each(Object.entries(runs).flatMap(([release, names]) => names.map((name) => [name, release] as const)))(
  'the format 2 run %s of %s',
  (name, release) => {
    it('has its objects without any checkpoint, as in a link', async () => {
      const saved = JSON.parse(fixture(`${release}/runs/${name}.recording.json`)) as Recording
      const run = await TestRun.open({ ...saved, base: undefined, checkpoint: undefined })
      const expected = expectedOutcome(name, release)
      // A release's Secret holds the files of its chart.
      if (withChangedFiles.includes(name))
        for (const id of Object.keys(expected).filter((one) => one.includes('/sh.helm.release.')))
          Object.assign(expected[id] as object, { data: { release: expect.any(String) } })
      expect(actualOutcome(await run.api.outcome())).toEqual(expected)
      expect(run.replayed).not.toBe('different')
    })

    describe.each(['by replay', 'from its checkpoint'])('opened %s', (method) => {
      const saved = JSON.parse(fixture(`${release}/runs/${name}.recording.json`)) as Recording
      const recording =
        method === 'by replay' ? saved : { ...saved, checkpoint: { ...saved.checkpoint, replayCost: 1e9 } }

      it('has its objects', async () => {
        const run = await TestRun.open(recording)
        const isReplayed = method === 'by replay' && !withChangedFiles.includes(name)
        expect(run.replayed).toMatch(isReplayed ? /^(same|equivalent)$/ : 'restored')
        expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome(name, release))
      })

      it('gives the same output for its probes', async () => {
        const isForced = method === 'by replay' && withChangedFiles.includes(name)
        const cluster = await createCluster({
          restore: JSON.stringify(isForced ? { ...saved, checkpoint: undefined } : recording),
        })
        expect(cluster.replayed).toMatch(isForced ? 'unknown' : /^(same|equivalent|restored)$/)
        for (const { line, stdout } of JSON.parse(fixture(`${release}/runs/${name}.probes.json`)) as Probe[]) {
          const result = await cluster.exec(line, { timeout: '15m' })
          expect.soft(result.stdout, `${line}\n${result.stderr}`).toBe(stdout)
        }
        await cluster.close()
      })
    })
  },
)

it('opens a link of 0.5.0 whose MySQL rollout would be stuck in later releases', async () => {
  const run = await TestRun.open(JSON.parse(fixture('ab1cb6d/runs/mysql-restarted.recording.json')))
  expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome('mysql-restarted', 'ab1cb6d'))
})

it('replays the Helm and Argo CD hooks of an install that 0.5.0 saved', async () => {
  const run = await TestRun.open(JSON.parse(fixture('0.5.0/runs/installed-hooks.recording.json')))
  expect(run.replayed).toMatch(/^(same|equivalent)$/)
  expect(await run.sh('kubectl get pods --sort-by=.metadata.creationTimestamp -o name | xargs')).toBe(
    'pod/migrate-g8nmw pod/prepare-qzk9r pod/notify-7sjnz',
  )
})

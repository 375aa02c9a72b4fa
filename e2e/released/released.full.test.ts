// What release 0.1.0 (de8cba8) stored has to open whole. Never regenerate these files.
import { beforeAll, describe, expect, it } from 'vitest'
import { readRecording } from '../../common/recording/read-recording.ts'
import { currentRelease } from '../../common/recording/releases.ts'
import { readSessionFile } from '../../src/features/sessions/read-session-file.ts'
import { unpackRun } from '../../src/features/share/run-link.ts'
import type { Recording } from '../../workers/contract/recording.ts'
import { convertRun } from '../../workers/playground/saved/convert-run.ts'
import { TestRun, testPlatform } from '../../workers/playground/saved/testing/test-run.ts'
import { Agenda } from '../../workers/simulation/agenda.ts'
import { Random } from '../../workers/simulation/random.ts'
import { actualOutcome, expectedOutcome, fixture, nodeVersions } from './outcome.ts'

const recordingOf = (name: string) => JSON.parse(fixture(`de8cba8/runs/${name}.recording.json`)) as Recording

/** Stands in for a later release: every random draw is another, and everything takes 3 % longer. */
function perturb() {
  const { bits } = Random.prototype
  const { schedule } = Agenda.prototype
  Random.prototype.bits = function () {
    bits.call(this)
    return bits.call(this)
  }
  Agenda.prototype.schedule = function (atMs, task, cause) {
    return schedule.call(this, atMs - this.nowMs > 5 ? this.nowMs + (atMs - this.nowMs) * 1.03 : atMs, task, cause)
  }
  return () => {
    Random.prototype.bits = bits
    Agenda.prototype.schedule = schedule
  }
}

describe.each([
  'cloud-load-balancer',
  'single-faults',
  'single-files-on-nodes',
  'single-generated-names',
  'stacked-database',
])('the format 1 run %s', (name) => {
  let converted: Recording
  beforeAll(async () => {
    converted = (await convertRun(readRecording(recordingOf(name)), { platform: testPlatform })).recording
  }, 120_000)

  it('replays completely from its choices alone when random draws and timing change', async () => {
    const undo = perturb()
    const run = await TestRun.open({ ...converted, checkpoint: undefined, releases: [[0, currentRelease]] }).finally(
      undo,
    )
    expect(nodeVersions(await run.api.outcome())).toEqual(['v1.36.2'])
    expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome(name))
  })

  it('is fully restored from its checkpoint, and stays intact', async () => {
    const run = await TestRun.restore(converted)
    expect(run.replayed).toBe('restored')
    expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome(name))
    expect(await run.sh('sleep 70; kubectl create configmap kube-probe')).toBe('configmap/kube-probe created')
    expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome(name))
  })
})

it('opens a format 1 link with its history, and saves it as format 2', async () => {
  const link = fixture('de8cba8/saved/link.txt').trim()
  const run = await TestRun.open((await unpackRun(link.slice(link.indexOf('#')))).recording)
  expect([run.replayed, run.frame.recordedFromMs]).toEqual(['equivalent', 0])
  expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome('single-generated-names'))
  const saved = await run.api.recording()
  expect(saved.version).toBe(2)
  expect((await TestRun.open(saved)).replayed).toBe('same')
})

it.each(['session.wheelhouse.json', 'picture.svg'])('opens the format 1 file %s', async (file) => {
  const run = await TestRun.open(readSessionFile(fixture(`de8cba8/saved/${file}`), file).recording)
  expect(actualOutcome(await run.api.outcome())).toEqual(expectedOutcome('single-generated-names'))
})

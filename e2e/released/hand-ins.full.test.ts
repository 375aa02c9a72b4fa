// Every hand-in that a release wrote keeps its score. Never regenerate these files.
import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { builtInLesson } from '../../cli/lessons/simulated-class.ts'
import { nodePlatform } from '../../cli/lessons/test-directory.ts'
import { packRuns } from '../../common/lesson/homework/packed-runs.ts'
import { readHandIn } from '../../common/lesson/homework/read-hand-in.ts'
import { claimsOf } from '../../common/lesson/homework/verdict.ts'
import { lessonRecording } from '../../common/lesson/lesson-topology.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { unrecordedVersion } from '../../common/recording/kubernetes-version.ts'
import { currentRelease } from '../../common/recording/releases.ts'
import type { RecordedInput, Recording } from '../../workers/contract/recording.ts'
import { verifyRuns } from '../../workers/lessons/homework/verify-runs.ts'
import { fixture } from './outcome.ts'

/** changed-lessons.full.test.ts has these, and files.full.test.ts the puzzles of the last. */
const testedElsewhere = /bitnami-lessons|drain\.|Week-9-/

const works = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.hand-in.json') && !testedElsewhere.test(file))
  .flatMap((file) => readHandIn(file, Buffer.from(fixture(file))).lessons.map((work) => ({ file, work })))
  // A teacher's own lesson is not in the hand-in.
  .filter(({ work }) => work.runs && /^[a-z\d-]+$/.test(work.source))

it.each(works)('verifies $work.source of $file', async ({ work }) => {
  const lesson = builtInLesson(work.source, work.seed)
  const claims = claimsOf(lesson, work)
  expect(claims).toContain(1)
  expect(await verifyRuns(nodePlatform, lesson, work.runs ?? '', claims)).toMatchObject({ scores: claims })
})

it('verifies work that an earlier release began, with the behavior of each step then', async () => {
  // The first check passes only in 0.5.0, whose MySQL had no lock. The second passes only today, where `*` leaves a controller out.
  const checks = [
    'kubectl rollout status deployment/db --timeout=1s',
    'kubectl logs -n kube-system -l component=kube-controller-manager --tail=-1 | grep "is disabled.*tokencleaner"',
  ]
  const steps = checks.map((_, at) => ({ text: 'a.md', verify: `${at}.sh` }))
  const index = { title: 'Restart', details: { steps }, wheelhouse: { workers: 1 } }
  const files = { 'index.json': JSON.stringify(index), 'a.md': 'Do it.', '0.sh': checks[0], '1.sh': checks[1] }
  const lesson = readLesson(
    'restart',
    new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(`${text}`)])),
    1,
  )
  const link = JSON.parse(fixture('ab1cb6d/runs/mysql-restarted.recording.json')) as Recording
  const check = (at: number, atMs: number): RecordedInput => ({
    type: 'script',
    machine: 'laptop',
    name: `${at}.sh`,
    text: `${checks[at]}`,
    isTraced: false,
    timeoutMs: 0,
    atMs,
  })
  const line = 'ssh control-plane sudo sed -i s/,tokencleaner// /etc/kubernetes/manifests/kube-controller-manager.yaml'
  const begun = [...link.inputs, check(0, link.untilMs)]
  const readyAtMs = link.untilMs + 5000
  const recording: Recording = {
    ...link,
    topology: { ...lessonRecording(lesson).topology, kubernetesVersion: unrecordedVersion },
    inputs: [...begun, { type: 'exec', line, atMs: readyAtMs }, check(1, readyAtMs + 60_000)],
    untilMs: readyAtMs + 65_000,
    releases: [
      [0, '0.5.0'],
      [begun.length, currentRelease],
    ],
  }
  const setUps = [
    { from: 0, to: 0, readyAtMs: 0 },
    { from: begun.length, to: begun.length, readyAtMs },
  ]
  const restarted: Recording = { ...lessonRecording(lesson), releases: [[0, currentRelease]] }
  const runs = packRuns([
    { recording, setUps },
    { recording: restarted, setUps: setUps.slice(0, 1) },
  ])
  expect((await verifyRuns(nodePlatform, lesson, runs, [1, 1])).scores).toEqual([1, 1])
})

import { beforeAll, expect, test, vi } from 'vitest'
import type { RecordedChoice, Recording } from '../../contract/recording.ts'
import { standBy } from './standby.ts'
import { TestRun } from './testing/test-run.ts'

let whole: Recording
/** What a replay of `undone()` from zero gives. */
let expected: Awaited<ReturnType<typeof observe>>
let timeOf: (index: number) => number

beforeAll(async () => {
  const live = await TestRun.start(1)
  await live.sh('kubectl create deployment web --image=nginx --replicas=2')
  await live.sh('sleep 20; kubectl get pods -o wide')
  await live.sh('kubectl delete pod -l app=web; sleep 10')
  await live.sh('kubectl scale deployment web --replicas=3; sleep 10')
  const { hash: _, ...run } = await live.api.recording()
  // Names that the seed does not produce, as in a run of another release.
  const choices = (run.choices ?? []).map(
    ([atMs, key, value], at): RecordedChoice =>
      key.startsWith('name pods/default/web-') ? [atMs, key, `x${String(at).padStart(4, '0')}`] : [atMs, key, value],
  )
  whole = { ...run, choices }
  timeOf = (index) => whole.inputs[index]?.atMs ?? 0
  expected = await observe(await TestRun.open(undone()))
}, 120_000)

function until(untilMs: number, run = whole): Recording {
  const { checkpoint: _, ...rest } = run
  const choices = (run.choices ?? []).filter(([atMs]) => atMs <= untilMs)
  return { ...rest, inputs: run.inputs.filter(({ atMs }) => atMs <= untilMs), choices, untilMs }
}

/** Everything that the page can ask about a run. */
async function observe(run: TestRun) {
  const { api, replayed, output } = run
  const fingerprint = await api.fingerprint()
  const records = Array.from({ length: 40 }, (_, at) => fingerprint.records - 1 - at * 25)
  const seen = {
    replayed,
    output,
    fingerprint,
    recording: await api.recording(fingerprint.nowMs - 1),
    outcome: await api.outcome(),
    timeline: await api.timeline(0, fingerprint.nowMs, 50),
    whys: await Promise.all(records.map((record) => api.why(record))),
    steps: await api.story(),
  }
  await api.seek(timeOf(1) + 1000)
  const past = await api.view({ type: 'workload', subject: 'web' })
  await api.seek(fingerprint.nowMs)
  return { ...seen, past, next: await run.sh('kubectl run one --image=nginx; sleep 5; kubectl get pods -o wide') }
}

async function openThrough(guesses: Recording[], final: Recording, waits = true) {
  const run = new TestRun()
  const [first = final] = guesses
  standBy(run.api, first, false)
  const opening = run.start({ ...first, untilMs: 1 })
  for (const guess of guesses) {
    standBy(run.api, guess, false)
    const isThere = (nowMs: number) => (waits ? nowMs === guess.untilMs : nowMs > timeOf(0))
    await vi.waitUntil(async () => isThere((await run.api.fingerprint()).nowMs), { timeout: 60_000, interval: 1 })
  }
  standBy(run.api, final, true)
  await opening
  return run
}

const undone = (): Recording => ({ ...whole, inputs: whole.inputs.slice(0, 3), untilMs: timeOf(3) })
const edited = (): Recording => ({
  ...whole,
  inputs: whole.inputs.with(1, { atMs: timeOf(1), type: 'exec', line: 'sleep 20' }),
})

test.each([
  ['follows the inputs', () => [0, 1, 2, 3].map((index) => until(timeOf(index) + (index < 3 ? 1 : -1))), 1],
  ['waits at the very end', () => [undone()], 1],
  ['has gone too far', () => [until(timeOf(3) + 5000)], 2],
  ['goes back and on again', () => [until(timeOf(2)), until(timeOf(1))], 2],
  ['has replayed another input', () => [until(timeOf(2), edited())], 2],
  ['has made other choices', () => [{ ...until(timeOf(2)), choices: [] }], 2],
])('a standby that %s opens the same run as a replay from zero', async (_, guesses, clusterCount) => {
  const run = await openThrough(guesses(), undone())
  expect(run.clusterCount).toBe(clusterCount)
  const seen = await observe(run)
  expect(seen.output).toMatch(/web-\w+-x\d{4}/)
  expect(seen).toEqual(expected)
})

test('a standby that is taken in the middle of its replay continues it', async () => {
  const run = await openThrough([until(timeOf(3) - 1)], undone(), false)
  expect(run.clusterCount).toBe(1)
  expect(await observe(run)).toEqual(expected)
})

test('a standby of a restored run starts at its checkpoint, and at zero for a moment before that', async () => {
  const live = await TestRun.restore(whole)
  await live.sh('kubectl scale deployment web --replicas=4; sleep 10')
  await live.sh('kubectl get pods; sleep 10')
  const { hash: _, ...later } = await live.api.recording()
  const final = until(later.untilMs - 1000, later)
  const guess = until((later.inputs.at(-1)?.atMs ?? 0) - 1, later)
  const run = await openThrough([guess], final)
  // The first cluster is only drawn.
  expect(run.clusterCount).toBe(2)
  expect(await run.api.fingerprint()).toEqual(await (await TestRun.open(final)).api.fingerprint())
  const early = await openThrough([guess], { ...later, ...undone() })
  expect(await early.api.fingerprint()).toEqual(expected.fingerprint)
})

// Series against counts that do not use them: the API's objects, and the totals of the requests.
import { beforeAll, describe, expect, it } from 'vitest'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import type { Pod } from '../../apis/core/types.ts'
import type { ChartModel } from '../../contract/chart.ts'
import { Random } from '../../simulation/random.ts'
import { TestRun } from '../saved/testing/test-run.ts'

const target = 'service/default/shop'
const chartOf = async ({ api }: TestRun): Promise<ChartModel> =>
  (await api.view({ type: 'charts', subject: 'shop' })).chart as ChartModel

async function shopUnderLoad(): Promise<TestRun> {
  const run = await TestRun.start(3)
  await run.sh(
    'kubectl create deployment shop --image=example/shop:1 --replicas=3; kubectl expose deployment shop --port=8080 --type=NodePort; sleep 10',
  )
  await run.api.chaos({ type: 'traffic', target, perSecond: 10, shape: 'steady' })
  await run.advance(10_000)
  return run
}

describe.each([1, 2])('with the generated actions of seed %i', (seed) => {
  let run: TestRun
  let chart: ChartModel

  beforeAll(async () => {
    const random = new Random(seed)
    run = await shopUnderLoad()
    const actions = [
      () => run.sh(`kubectl scale deployment shop --replicas=${random.below(6)}`),
      () => run.sh(`kubectl set image deployment/shop shop=example/shop:${1 + random.below(3)}`),
      () => run.sh('kubectl delete --wait=false $(kubectl get pods -o name | head -1)'),
      () => run.api.chaos({ type: 'power', machine: 'worker-2', on: random.chance(0.5) }),
      () => run.api.chaos({ type: 'traffic', target, perSecond: 1 + random.below(20), shape: 'ramp' }),
    ]
    for (let count = 0; count < 40; count++) {
      if (count % 5 === 0) await random.pick(actions)()
      await run.advance(random.between(100, 5000))
      await chartOf(run)
    }
    chart = await chartOf(run)
  }, 120_000)

  it('counts the pods that the API has', () => {
    const { fromMs, stepMs, series } = chart
    for (const [step, existing] of (series.existing ?? []).entries()) {
      if (existing === null) continue
      const objects = [...run.api.playback.history.at(fromMs + (step + 1) * stepMs - 0.001).objects.values()]
      const own = objects
        .map(({ object }) => object)
        .filter(({ metadata }) => metadata.labels?.['app'] === 'shop' && !metadata.deletionTimestamp)
      const pods = own.filter(({ kind }) => kind === 'Pod') as Pod[]
      const active = pods.filter(({ status }) => status?.phase !== 'Failed' && status?.phase !== 'Succeeded')
      const ready = active.filter(isPodReady).length
      const isSettled = series.ready?.[step] === existing
      expect(active.length).toBeLessThanOrEqual(existing)
      expect(isSettled ? existing : ready).toBeGreaterThanOrEqual(Number(series.ready?.[step]))
      if (isSettled) expect([active.length, ready], `step ${step}`).toEqual([existing, existing])
      expect(series.serving?.[step]).toBeLessThanOrEqual(Number(series.ready?.[step]))
    }
    expect(new Set(series.existing).size).toBeGreaterThan(2)
  })

  it('counts the requests of each step, and their CPU time', () => {
    const { fromMs, stepMs, requests, series } = chart
    const [flow] = run.api.trafficFlows
    const totals = (requests?.succeeded ?? []).map((_, step) => flow?.totalsAt(fromMs + step * stepMs))
    for (const key of ['succeeded', 'failed'] as const)
      expect(requests?.[key].slice(0, -1)).toEqual(
        totals.slice(1).map((one, step) => (Number(one?.[key]) - Number(totals[step]?.[key])) / (stepMs / 1000)),
      )
    // In the first seconds of load, 10 requests of 5 ms are shared by three pods that idle at 1m.
    const first = requests?.succeeded.findIndex(Boolean) ?? 0
    const steady = series.cpu?.slice(first + 4, first + 10).map(Number) ?? []
    expect(Math.abs(steady.reduce((sum, one) => sum + one) / steady.length - (50 / 3 + 1))).toBeLessThan(4)
  })

  it('is the same when the run is replayed in one go, and when it is rewound to', async () => {
    const replay = await TestRun.open(await run.api.recording())
    expect(replay.replayed).toBe('same')
    expect(await chartOf(replay)).toEqual(chart)
    await replay.api.seek(chart.untilMs - 30_000)
    const past = await chartOf(replay)
    expect(past.series.serving).toEqual(chart.series.serving?.slice(0, -30_000 / chart.stepMs))
  })
})

it('gives each action that users could notice a result, which a return keeps', async () => {
  const run = await shopUnderLoad()
  await run.sh('kubectl create configmap unrelated; sleep 35; kubectl get pods')
  await run.sh('kubectl set image deployment/shop shop=example/shop:2')
  await run.advance(40_000)
  const afterRollout = run.api.trafficFlows[0]?.failed ?? 0
  await run.api.chaos({ type: 'power', machine: 'worker-1', on: false })
  await run.advance(90_000)
  await run.api.chaos({ type: 'traffic', target, perSecond: 1 })
  await run.advance(300_000)

  const chart = await chartOf(run)
  const [rollout, outage, ...others] = chart.results.filter(({ requests }) => requests > 0)
  expect(others).toEqual([])
  // Version 2 listens after ten seconds, and has no readiness probe.
  expect(rollout).toMatchObject({ isOver: true, failed: afterRollout, fewestServing: 0, mostExisting: 4 })
  expect(rollout?.actions.map(({ what }) => what)).toEqual(['exec'])
  expect(rollout?.losses[0]?.loss).toBe('not-listening')
  expect(rollout?.failingMs).toBeGreaterThanOrEqual(10_000)
  expect(rollout?.tookMs).toBeLessThan(20_000)
  expect(outage).toMatchObject({ failed: Number(run.api.trafficFlows[0]?.failed) - afterRollout, fewestServing: 2 })
  expect(outage?.losses.slice(0, 2).map(({ loss }) => loss)).toEqual(['node-port', 'node-unreachable'])
  const waits = chart.events.flatMap((one) =>
    one.type === 'wait' ? [[one.wait, Math.round((Number(one.untilMs) - one.atMs) / 30_000) * 30]] : [],
  )
  expect(waits).toEqual([
    ['not-ready', 60],
    ['toleration', 300],
  ])

  const restored = await chartOf(await TestRun.restore(await run.api.recording()))
  expect(restored.results).toEqual(chart.results)
  expect(restored.requests?.totals.failed).toBe(chart.requests?.totals.failed)
  expect(restored.series.serving?.slice(0, 100)).toEqual(chart.series.serving?.slice(0, 100))
})

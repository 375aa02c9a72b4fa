// Trials against runs that really had the value.
import { beforeAll, describe, expect, it } from 'vitest'
import { Random } from '../../simulation/random.ts'
import { TestRun, testPlatform } from '../saved/testing/test-run.ts'
import { planExperiment } from './plan-experiment.ts'
import { readValue } from './read-value.ts'
import { runTrial } from './run-trial.ts'

const target = 'service/default/shop'

async function shop(minReadySeconds = 0) {
  const run = await TestRun.start(3)
  await run.sh(`kubectl create deployment shop --image=example/shop:1 --replicas=3
kubectl patch deployment shop -p '{"spec":{"minReadySeconds":${minReadySeconds}}}'
kubectl expose deployment shop --port=8080; sleep 30`)
  await run.api.chaos({ type: 'traffic', target, perSecond: 5 })
  await run.advance(5000)
  return run
}

async function experimentOn(run: TestRun) {
  const plan = await planExperiment(run.api, { workload: 'default/shop' })
  const episode = plan?.episodes.at(-1)
  if (!plan || !episode) throw new Error('nothing has happened')
  const variableOf = (label: string) => plan.variables.find((one) => one.label === label) ?? expect.fail(label)
  const attempt = (label: string, value: unknown, seedOffset = 0) =>
    runTrial(testPlatform, { ...plan, episode, variable: variableOf(label), value, seedOffset })
  const numbers = async (label: string, value: unknown, seedOffset = 0) => {
    const { outcome } = await attempt(label, value, seedOffset)
    return outcome.type === 'done' ? outcome.numbers : expect.fail(JSON.stringify(outcome))
  }
  return { run, episode, variableOf, attempt, numbers }
}

describe('a rollout', () => {
  const seconds = 5 + new Random(1).below(10)
  const rollOut = async (minReadySeconds: number) => {
    const run = await shop(minReadySeconds)
    await run.sh(
      'kubectl set image deployment/shop shop=example/shop:2; kubectl rollout status deployment/shop; sleep 40',
    )
    return experimentOn(run)
  }
  let own: Awaited<ReturnType<typeof rollOut>>
  beforeAll(async () => {
    own = await rollOut(1)
  }, 120_000)

  it('gives the user’s numbers with the user’s value', async () => {
    const { tookMs, failed, requests, fewestServing, mostExisting } = own.episode.result
    expect(own.episode.topic).toBe('rollout')
    expect(failed).toBeGreaterThan(0)
    expect(await own.numbers('minReadySeconds', 1)).toMatchObject({
      tookMs,
      failed,
      requests,
      fewestServing,
      mostExisting,
    })
  })

  it('agrees with a cluster that had the other value, within the range over seeds', async () => {
    const { result } = (await rollOut(seconds)).episode
    const trials = []
    for (const seedOffset of [0, 1, 2]) trials.push(await own.numbers('minReadySeconds', seconds, seedOffset))
    expect(result.tookMs).toBeGreaterThan(own.episode.result.tookMs + 5000)
    for (const key of ['tookMs', 'failed'] as const) {
      const values = trials.map((one) => one[key])
      const slack = key === 'tookMs' ? 1000 : 0.1 * result.failed
      expect(result[key]).toBeGreaterThanOrEqual(Math.min(...values) - slack)
      expect(result[key]).toBeLessThanOrEqual(Math.max(...values) + slack)
    }
  })

  it('adds a block with its defaults, and can be watched', async () => {
    const [probe] = own.variableOf('readinessProbe').candidates
    const { outcome, shown } = await own.attempt('readinessProbe', probe)
    expect(outcome).toMatchObject({ type: 'done', numbers: { fewestServing: 3 } })
    if (!shown) throw new Error('nothing to watch')
    const watched = await TestRun.open(JSON.parse(JSON.stringify(shown.recording)))
    expect(watched.replayed).toBe('same')
    expect(await watched.sh('kubectl get deployment shop -o yaml; kubectl get rs -o name | wc -l')).toMatch(
      /failureThreshold: 3.*\n2$/s,
    )
  })

  it('reads a typed value as the API server would', async () => {
    const read = (label: string, typed: string) => readValue(own.run.api, own.variableOf(label), typed)
    expect(await read('limits.cpu', '0.5')).toEqual({ value: '500m' })
    expect(await read('minReadySeconds', 'null')).toEqual({ value: undefined })
    expect(await read('maxSurge', 'many')).toEqual({ error: expect.stringContaining('maxSurge') })
    expect(await read('minReadySeconds', 'soon')).toEqual({ error: expect.stringContaining('minReadySeconds') })
    expect(await read('preStop', '{ slep: { seconds: 1 } }')).toEqual({ error: expect.stringContaining('slep') })
    expect(await read('preStop', '{ sleep')).toEqual({ error: '' })
  })
})

describe('a drain', () => {
  let own: Awaited<ReturnType<typeof experimentOn>>
  beforeAll(async () => {
    const run = await shop()
    const [pod] = (await run.sh('kubectl get pods -o name')).split('\n')
    await run.sh(`kubectl label ${pod} seen=yes`)
    await run.sh('kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data')
    await run.advance(20_000)
    own = await experimentOn(run)
  }, 120_000)

  it('keeps the names of pods whose template differs, under any seed', async () => {
    const [preStop] = own.variableOf('preStop').candidates
    expect(own.episode.topic).toBe('node')
    expect((await own.numbers('preStop', preStop, 1)).tookMs).toBeGreaterThan(0)
  })

  it('reports a drain that a new budget blocks', async () => {
    expect((await own.attempt('minAvailable', 3)).outcome).toEqual({
      type: 'blocked',
      input: expect.stringContaining('kubectl drain'),
    })
  })
})

it('waits out a lost node, in a run that was restored from a checkpoint', async () => {
  const run = await TestRun.restore(await (await shop()).api.recording())
  await run.advance(15_000)
  await run.api.chaos({ type: 'power', machine: 'worker-1', on: false })
  await run.advance(20_000)
  const { variableOf, attempt } = await experimentOn(run)
  const { outcome, shown } = await attempt('tolerations', variableOf('tolerations').candidates[1])
  const waits = shown?.chart.events.flatMap((one) =>
    one.type === 'wait' && one.wait === 'toleration' ? Math.round((Number(one.untilMs) - one.atMs) / 1000) : [],
  )
  expect([outcome.type, waits]).toEqual(['done', [60]])
}, 120_000)

it('shows what an autoscaler’s target costs and saves under a spike', async () => {
  const run = await TestRun.start(3)
  await run.sh(`kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl patch -n kube-system deployment metrics-server --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl create deployment shop --image=example/shop:1; kubectl set resources deployment shop --requests=cpu=50m
kubectl expose deployment shop --port=8080; kubectl autoscale deployment shop --cpu=60% --max=12; sleep 60`)
  await run.api.chaos({ type: 'traffic', target, perSecond: 20, shape: 'spike' })
  await run.advance(150_000)
  const { episode, numbers } = await experimentOn(run)
  const [low, high] = [await numbers('averageUtilization', 30), await numbers('averageUtilization', 90)]
  expect(episode.topic).toBe('load')
  expect(low.mostExisting).toBeGreaterThan(Number(high.mostExisting))
  expect(low.podMs).toBeGreaterThan(high.podMs)
}, 120_000)

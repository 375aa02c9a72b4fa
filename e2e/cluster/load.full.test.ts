// CPU and memory under load, on one node. Expected values follow from Linux's quota and weights, and from the autoscaler's formula.
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import type { Cluster, TrafficOptions } from '../../workers/sdk/api.ts'

let cluster: Cluster

beforeAll(async () => {
  cluster = await createCluster({ topology: 'minikube' })
  await run('minikube addons enable metrics-server')
}, 120_000)
afterEach(() => run('kubectl delete deployments,pods,hpa --all --now; kubectl delete services -l app'))
afterAll(() => cluster.close())

async function run(line: string) {
  const { stdout, stderr, exitCode } = await cluster.exec(line)
  expect(exitCode, `${line}\n${stderr}`).toBe(0)
  return stdout
}

type Options = { limit?: string; port?: number; env?: Record<string, string>; replicas?: number; more?: object }

async function deploy(name: string, image: string, { limit, port = 8080, env = {}, replicas = 1, more }: Options = {}) {
  const labels = { app: name }
  const container = {
    name,
    image,
    ports: [{ containerPort: port }],
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    ...(limit && { resources: { limits: { cpu: limit } } }),
    ...more,
  }
  const template = { metadata: { labels }, spec: { containers: [container] } }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  await cluster.apply(JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, labels }, spec }))
  await run(`kubectl expose deployment ${name}; kubectl rollout status deployment/${name}; sleep 12`)
}

async function send(name: string, options: TrafficOptions, duration: string, read = 'true') {
  const traffic = await cluster.sendTraffic(`service/${name}`, options)
  await cluster.advance(duration)
  const output = await run(read)
  return { ...(await traffic.stop()), output }
}

const top = 'kubectl top pod --no-headers'
const millisOf = (output: string, name: string) =>
  [...output.matchAll(new RegExp(`^${name}-\\S+ +(\\d+)m`, 'gm'))].reduce((sum, [, millis]) => sum + Number(millis), 0)

it('serves at full speed below a limit, and throttles and rejects above it', async () => {
  await deploy('shop', 'example/shop:1', { limit: '100m' })
  const stat = 'kubectl exec deploy/shop -- grep nr_throttled /sys/fs/cgroup/cpu.stat'
  const below = await send('shop', { perSecond: 5 }, '10s', stat)
  expect(below.latencyMs.median).toBeCloseTo(25, 0)
  expect(below.output).toBe('nr_throttled 0\n')

  const above = await send('shop', { perSecond: 40 }, '40s', `${stat}; ${top}`)
  expect(above.latencyMs.median).toBeGreaterThan(1400)
  expect(Object.keys(above.causes)).toEqual(['overloaded'])
  expect(above.succeeded / 40).toBeCloseTo(20.5, 0)
  expect(Number(/nr_throttled (\d+)/.exec(above.output)?.[1]) / 400).toBeCloseTo(1, 1)
  expect(millisOf(above.output, 'shop') / 100).toBeCloseTo(1, 1)
})

it('shares a full node by requests', async () => {
  const hog = (cpu: string) => ({ more: { args: ['stress', '--cpu', '6'], resources: { requests: { cpu } } } })
  await deploy('small', 'polinux/stress', hog('100m'))
  await deploy('large', 'polinux/stress', hog('300m'))
  const output = await run(`sleep 45; ${top}; kubectl top node --no-headers`)
  expect(millisOf(output, 'large') / millisOf(output, 'small')).toBeCloseTo(3, 1)
  expect(output).toMatch(/^minikube +\d+m +(99|100)%/m)
})

it('slows nginx at its limit, and never a stand-in under plain traffic', async () => {
  await deploy('web', 'nginx:1.29', { limit: '10m', port: 80 })
  await deploy('api', 'myorg/api:1', { limit: '10m', env: { WEB_URL: 'http://web' } })
  expect((await send('api', { perSecond: 100 }, '10s')).failed).toBe(0)
  expect((await send('web', { perSecond: 100 }, '10s')).causes['overloaded']).toBeGreaterThan(500)
})

it('keeps the assumed cost when the limit changes, and the probes of an overloaded stand-in pass', async () => {
  const livenessProbe = { httpGet: { port: 8080 }, periodSeconds: 1, failureThreshold: 1 }
  await deploy('api', 'myorg/api:1', { limit: '40m', more: { livenessProbe } })
  // 2 ms for each of 60 requests is three times the limit.
  const tight = await send('api', { perSecond: 60, shape: 'steady' }, '20s', 'kubectl get pods --no-headers')
  expect(tight.failed / (tight.failed + tight.succeeded)).toBeCloseTo(0.64, 1)
  expect(tight.output).toMatch(/Running +0 /)

  await run('kubectl set resources deployment api --limits=cpu=400m; kubectl rollout status deployment/api; sleep 10')
  const roomy = await send('api', { perSecond: 60, shape: 'steady' }, '40s', top)
  expect(roomy.failed).toBe(0)
  expect(millisOf(roomy.output, 'api') / 120).toBeCloseTo(1, 0)
})

it('charges each dependency once for each request, also a database and where all name each other', async () => {
  await deploy('db', 'redis:7', { port: 6379 })
  const env = { A_URL: 'http://a:8080', B_URL: 'http://b:8080', C_URL: 'http://c:8080', REDIS_URL: 'redis://db:6379' }
  for (const name of ['a', 'b', 'c']) await deploy(name, `myorg/${name}:1`, { env })
  const { failed, output } = await send('a', { perSecond: 30, cpuMs: 5 }, '45s', top)
  expect(failed).toBe(0)
  for (const name of ['a', 'b', 'c', 'db']) expect(Math.abs(millisOf(output, name) - 150), name).toBeLessThan(15)
})

it('fails the callers of an overloaded dependency, until it has enough replicas', async () => {
  await deploy('back', 'myorg/back:1', { limit: '100m' })
  await deploy('front', 'myorg/front:1', { env: { BACK_URL: 'http://back:8080' } })
  const load = { perSecond: 40, shape: 'steady' } as const
  expect(Object.keys((await send('front', load, '15s')).causes)).toEqual(['dependency'])
  await run('kubectl scale deployment back --replicas=4; sleep 20')
  expect((await send('front', load, '15s')).failed).toBe(0)
})

it('scales a stand-in for a spike', async () => {
  await deploy('spiky', 'myorg/api:1', { more: { resources: { requests: { cpu: '100m' }, limits: { cpu: '200m' } } } })
  await run('kubectl autoscale deployment spiky --cpu=50% --max=10')
  const replicas = 'kubectl get deployment spiky -o jsonpath={.spec.replicas}'
  const { output, succeeded, failed } = await send('spiky', { perSecond: 40, shape: 'spike' }, '2m', replicas)
  // 40 requests of 5 ms are 200m, which is four pods at half of 100m. The ceiling of a little more is five.
  expect(['4', '5']).toContain(output)
  const { values, results } = await cluster.series('spiky')
  expect(Math.max(...(values['wanted'] as number[]))).toBe(Number(output))
  expect(results.at(-1)).toMatchObject({ fewestServing: 1, mostExisting: Number(output) })
  await expect(cluster.series('spikey')).rejects.toThrow('name must be NAME or NAMESPACE/NAME')
  expect((succeeded + failed) / (20 * 4 + 100 * 40)).toBeCloseTo(1, 1)
})

it('takes the cost of a request and a leak from a description', async () => {
  await cluster.registerImage('myorg/heavy:1', { requestCpu: '20ms', memory: '20Mi', leakPerMinute: '30Mi' })
  await deploy('heavy', 'myorg/heavy:1', { more: { resources: { limits: { memory: '50Mi' } } } })
  expect((await send('heavy', { perSecond: 5, shape: 'steady' }, '10s')).latencyMs.median).toBeCloseTo(20, 0)
  const reason = 'kubectl get pods -o jsonpath={..lastState.terminated.reason}'
  expect(await run(`sleep 25; ${reason}`)).toBe('')
  expect(await run(`sleep 25; ${reason}`)).toBe('OOMKilled')
})

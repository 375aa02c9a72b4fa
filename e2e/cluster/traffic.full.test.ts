// Generated traffic and the sample application, in one cluster. Each test has a namespace of its own.
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import type { Cluster, TrafficOptions } from '../../workers/sdk/api.ts'

let cluster: Cluster
let namespace = ''
let count = 0

beforeAll(async () => {
  cluster = await createCluster({ nodes: 3 })
}, 120_000)
afterAll(() => cluster.close())

async function run(line: string) {
  const { stdout, stderr, exitCode } = await cluster.exec(line)
  expect(exitCode, `${line}\n${stderr}`).toBe(0)
  return stdout
}

async function enterNewNamespace() {
  namespace = `test-${++count}`
  await run(`kubectl create namespace ${namespace} && kubectl config set-context --current --namespace ${namespace}`)
}

async function deployShop(container = {}, type = 'ClusterIP', replicas = 3) {
  await enterNewNamespace()
  const labels = { app: 'shop' }
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'app', image: 'example/shop:1', ...container }] },
  }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  await cluster.apply(JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'shop' }, spec }))
  await run(`kubectl expose deployment shop --port 80 --target-port 8080 --type ${type}`)
  await run('kubectl rollout status deployment/shop; sleep 5')
}

async function during(line: string, options: TrafficOptions = {}, target = 'service/shop') {
  const traffic = await cluster.sendTraffic(target, { namespace, perSecond: 20, ...options })
  await run(line)
  return traffic.stop()
}

const update = 'kubectl set image deployment/shop app=example/shop:2; kubectl rollout status deployment/shop; sleep 15'
const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 2 }

it('loses requests in a rollout until there is a readiness probe and a preStop hook', async () => {
  await deployShop({}, 'NodePort')
  const bare = await during(update)
  // No pod listens for most of the ten seconds that version 2 needs, at 20 requests a second.
  expect(bare.causes['not-listening']).toBeGreaterThan(120)
  expect(bare.failed).toBeLessThan(280)

  await deployShop({ readinessProbe }, 'NodePort')
  const probed = await during(update)
  expect(Object.keys(probed.causes)).toEqual(['pod-terminating'])
  expect(probed.failed).toBeLessThan(30)

  await deployShop({ readinessProbe, lifecycle: { preStop: { sleep: { seconds: 5 } } } }, 'NodePort')
  expect(await during(update)).toMatchObject({ failed: 0, causes: {} })
})

it('names the cause of each kind of failure', async () => {
  await deployShop({}, 'ClusterIP', 1)
  const causes = async (options?: TrafficOptions, target?: string) =>
    Object.keys((await during('sleep 1', options, target)).causes)
  expect(await causes()).toEqual([])
  expect(await causes({ path: '/missing' })).toEqual(['http-error'])
  expect(await causes({}, 'service/other')).toEqual(['name-not-found'])
  expect(await causes({}, 'ingress/shop')).toEqual(['no-address'])

  await run('kubectl exec deploy/shop -- curl -s -X POST localhost:8080/break')
  expect(await causes()).toEqual(['http-error'])
  await run('kubectl exec deploy/shop -- curl -s -X POST localhost:8080/repair')
  expect(await causes()).toEqual([])

  await run(`kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":9090}]}}'; sleep 3`)
  expect(await causes()).toEqual(['not-listening'])
  await run('kubectl scale deployment shop --replicas 0; sleep 5')
  expect(await causes()).toEqual(['no-endpoints'])
  await run('kubectl -n kube-system scale deployment coredns --replicas 0; sleep 15')
  expect(await causes()).toEqual(['dns-unavailable'])
  await run('kubectl -n kube-system scale deployment coredns --replicas 2; sleep 30')
})

it('serves 20 requests a second with a CPU limit of 100m, and rejects the rest', async () => {
  await deployShop({ resources: { limits: { cpu: '100m' } } }, 'ClusterIP', 1)
  const light = await during('sleep 10', { perSecond: 10 })
  expect(light.failed).toBe(0)
  expect(light.latencyMs.median).toBeCloseTo(26, -0.5)
  const heavy = await during('sleep 20', { perSecond: 40 })
  expect(Object.keys(heavy.causes)).toEqual(['overloaded'])
  // 20 s at 20 a second, and the 30 that fit into the queue.
  expect(heavy.succeeded).toBeCloseTo(430, -1)
  expect(heavy.latencyMs.median).toBeGreaterThan(1000)
})

it('finishes requests in flight on SIGTERM, unless graceful shutdown is off', async () => {
  const env = [{ name: 'RESPONSE_TIME_MS', value: '1000' }]
  await deployShop({ env })
  expect((await during('sleep 3; kubectl scale deployment shop --replicas 2; sleep 5')).causes['reset']).toBeUndefined()
  await deployShop({ env: [...env, { name: 'GRACEFUL_SHUTDOWN', value: 'false' }] })
  expect(
    (await during('sleep 3; kubectl scale deployment shop --replicas 2; sleep 5')).causes['reset'],
  ).toBeGreaterThan(1)
})

it('reaches backends through an Ingress and a Gateway', async () => {
  await run('kubectl config set-context --current --namespace default')
  namespace = 'default'
  for (const path of [
    'workers/cluster/scenarios/hello-ingress-nginx',
    'public/manifests/gateway-1',
    'public/manifests/gateway-2',
  ]) {
    await cluster.apply(readFileSync(new URL(`../../${path}.yaml`, import.meta.url), 'utf8'))
    await cluster.advance('45s')
  }
  for (const target of ['ingress/hello', 'gateway/shop']) {
    const { succeeded, causes } = await during('sleep 2', {}, target)
    expect(causes, target).toEqual({})
    expect(succeeded).toBeGreaterThan(35)
    expect(Object.keys((await during('sleep 1', { host: 'other.test' }, target)).causes)).toEqual(['no-route'])
  }
  await run(`kubectl patch service web -p '{"spec":{"ports":[{"port":8080,"targetPort":9090}]}}'; sleep 5`)
  expect(Object.keys((await during('sleep 1', {}, 'ingress/hello')).causes)).toEqual(['not-listening'])
  await run('kubectl scale deployment web --replicas 0; sleep 5')
  expect(Object.keys((await during('sleep 1', {}, 'ingress/hello')).causes)).toEqual(['no-endpoints'])
  await run(`kubectl patch service web --type=merge -p '{"spec":{"ports":[{"port":81}]}}'; sleep 5`)
  expect(Object.keys((await during('sleep 1', {}, 'ingress/hello')).causes)).toEqual(['no-backend'])
  expect(Object.keys((await during('sleep 1', { port: 8080 }, 'service/web')).causes)).toEqual(['no-backend'])
})

it('succeeds through TLS, redirects and patterns, and fails once the backend is gone', async () => {
  await deployShop({}, 'ClusterIP', 1)
  await run(`openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=secure.test 2>/dev/null
    kubectl create secret tls secure --cert tls.crt --key tls.key`)
  // The controllers are those of the previous test, whose Gateway holds the only node port for HTTP.
  await run('kubectl -n default delete gateway shop; sleep 5')
  const nginx = 'nginx.ingress.kubernetes.io'
  const ingress = (name: string, flags: string) => run(`kubectl create ingress ${name} --class nginx ${flags}`)
  await ingress('tls', "--rule 'secure.test/*=shop:80,tls=secure'")
  await ingress('wildcard', "--rule '*.wild.test/healthz=shop:80'")
  await ingress('fallback', '--default-backend shop:80')
  await ingress('moved', `--rule 'old.test/*=shop:80' --annotation ${nginx}/permanent-redirect=https://secure.test/`)
  await ingress('loop', `--rule 'loop.test/*=shop:80' --annotation ${nginx}/permanent-redirect=http://loop.test/`)
  await ingress('away', `--rule 'away.test/*=shop:80' --annotation ${nginx}/permanent-redirect=https://example.org/`)
  const backend = { service: { name: 'shop', port: { number: 80 } } }
  const paths = [{ path: '/shop(/|$)(.*)', pathType: 'ImplementationSpecific', backend }]
  const gateway = 'gateway.networking.k8s.io/v1'
  const gatewayClassName = await run("kubectl get gatewayclass -o jsonpath='{.items[0].metadata.name}'")
  const listener = (name: string, port: number, secret: string) => ({
    name,
    port,
    hostname: `${name}.test`,
    protocol: 'HTTPS',
    tls: { certificateRefs: [{ name: secret }] },
  })
  const route = (name: string, sectionName: string, rule: object) => ({
    apiVersion: gateway,
    kind: 'HTTPRoute',
    metadata: { name },
    spec: { parentRefs: [{ name: 'edge', sectionName }], rules: [rule] },
  })
  const objects = [
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name: 'pattern', annotations: { [`${nginx}/rewrite-target`]: '/$2' } },
      spec: { ingressClassName: 'nginx', rules: [{ host: 'pattern.test', http: { paths } }] },
    },
    {
      apiVersion: gateway,
      kind: 'Gateway',
      metadata: { name: 'edge' },
      spec: {
        gatewayClassName,
        listeners: [{ name: 'http', port: 80, protocol: 'HTTP' }, listener('secure', 443, 'secure')],
      },
    },
    route('a-redirect', 'http', { filters: [{ type: 'RequestRedirect', requestRedirect: { scheme: 'https' } }] }),
    route('shop', 'secure', { backendRefs: [{ name: 'shop', port: 80 }] }),
  ]
  await cluster.apply(objects.map((object) => JSON.stringify(object)).join('\n---\n'))
  await run('kubectl run cache --image=redis:7 --port=6379 --expose; sleep 45')

  const routes: readonly (readonly [string, TrafficOptions?])[] = [
    ['ingress/tls'],
    ['ingress/tls', { port: 443 }],
    ['ingress/pattern'],
    ['ingress/wildcard'],
    ['ingress/fallback'],
    ['ingress/moved'],
    ['gateway/edge'],
    ['gateway/edge', { port: 80, host: 'secure.test' }],
    ['service/cache'],
  ]
  const outcome = async (target: string, options?: TrafficOptions) => {
    const { succeeded, causes } = await during('sleep 0.2', options, target)
    return [...(succeeded > 0 ? ['ok'] : []), ...Object.keys(causes)].join()
  }
  for (const [target, options] of routes) expect.soft(await outcome(target, options), target).toBe('ok')
  expect.soft(await outcome('ingress/away')).toBe('ok')
  expect.soft(await outcome('ingress/loop')).toBe('redirect-loop')
  expect.soft(await outcome('gateway/edge', { host: 'other.test', port: 443 })).toBe('tls')
  await run('kubectl scale deployment shop --replicas 0; kubectl delete pod cache; sleep 5')
  for (const [target, options] of routes) expect.soft(await outcome(target, options), target).toBe('no-endpoints')
})

it('uses stand-ins for other tags of the sample image', async () => {
  await enterNewNamespace()
  await cluster.registerImage('example/shop:own', { ports: [80] })
  await run('kubectl run own --image=example/shop:own; kubectl run other --image=example/shop:v7; sleep 15')
  for (const pod of ['own', 'other']) expect(await run(`kubectl logs ${pod}`)).toContain('A stand-in runs in its place')
  const warnings = await run('kubectl get events --field-selector reason=StandInUnknownTag --no-headers')
  expect(warnings.trim()).toMatch(/^.*Warning.*pod\/other.*use example\/shop:does-not-exist\.$/)
  expect(await run('kubectl run bad --image=example/shop:does-not-exist; sleep 10; kubectl get pods')).toMatch(
    /bad +0\/1 +(ErrImagePull|ImagePullBackOff).*\nother +1\/1 +Running/,
  )
})

it('fails a request if the shop cannot read its file or calls itself, and logs why', async () => {
  await enterNewNamespace()
  const shop = (name: string, setting: string) =>
    `kubectl run ${name} --image=example/shop:1 --port=8080 --expose --env=${setting}`
  await run(`${shop('file', 'DATA_FILE=/nothing')}; ${shop('loop', 'UPSTREAM_URL=http://loop:8080')}`)
  await run(`${shop('typo', 'UPSTREAM_URL=loop')}; sleep 15`)
  expect(await run('kubectl exec file -- curl -s localhost:8080 loop:8080 localhost:8080/healthz')).toBe(
    'internal server error\nbad gateway\nok\n',
  )
  expect(await run('kubectl logs file')).toContain('open /nothing: no such file or directory')
  expect(await run('kubectl logs loop')).toContain('GET http://loop:8080: stopped after 8 hops')
  expect(await run('kubectl logs typo')).toContain('UPSTREAM_URL must have the form')
})

it('rejects bad arguments', async () => {
  await expect(cluster.sendTraffic('shop')).rejects.toThrow('target must be service/NAME, ingress/NAME or gateway/NAME')
  await expect(cluster.sendTraffic('service/shop', { perSecond: 301 })).rejects.toThrow('perSecond must be above 0')
  await expect(cluster.sendTraffic('service/shop', { shape: 'burst' as 'spike' })).rejects.toThrow(
    'steady, ramp, spike, wave',
  )
  await expect(cluster.sendTraffic('service/shop', { cpuMs: 0 })).rejects.toThrow(
    'cpuMs must be a number from 0.01 to 1000',
  )
  await expect(cluster.sendTraffic('service/shop', { path: 'x' })).rejects.toThrow('path')
})

it('fails requests to a lost node until its pods leave the endpoints, and continues after reopening', async () => {
  await deployShop({}, 'NodePort')
  const traffic = await cluster.sendTraffic('service/shop', { namespace })
  await cluster.chaos({ type: 'power', machine: 'worker-2', on: false })
  await cluster.advance('70s')
  const early = await traffic.totals()
  expect(Object.keys(early.causes)).toEqual(['node-unreachable'])
  await cluster.advance('10s')
  const late = await traffic.totals()
  expect(late.failed).toBe(early.failed)

  // A run with a base opens from that checkpoint.
  const saved = JSON.parse(await cluster.save())
  const reopened = await createCluster({ restore: JSON.stringify({ ...saved, base: saved.checkpoint }) })
  await reopened.advance('10s')
  const totals = await (await reopened.sendTraffic('service/shop', { namespace })).stop()
  expect(totals.causes['node-unreachable']).toBeGreaterThanOrEqual(late.failed)
  expect(totals.succeeded).toBeGreaterThan(late.succeeded + 50)
  await reopened.close()
})

// A failure spreads along the hosts that stand-ins' settings name, and only for the user's own requests.
import { beforeAll, expect, it } from 'vitest'
import { deployment, manifest, pod, service, shell } from './problems/causes/testing/reproduce.ts'
import { findNotes, findWarnings } from './problems/find-problems.ts'
import { TestRun } from './saved/testing/test-run.ts'

const standIn = (name: string, rest: string) => [
  deployment(name, `image: acme/${name}:1, ports: [{containerPort: 80}], ${rest}`),
  service(name),
]
const documents = [
  deployment('db', 'image: redis:7'),
  service('db', 'port: 6379'),
  service('collector', 'port: 4317'),
  manifest('v1', 'Secret', 'api', 'stringData: {DB_URL: "redis://app:planted-password@db:6379/0"}'),
  ...standIn('api', 'envFrom: [{secretRef: {name: api}}], readinessProbe: {httpGet: {path: /, port: 80}}'),
  ...standIn(
    'web',
    'env: [{name: API_URL, value: "http://api"}, {name: OTEL_EXPORTER_OTLP_ENDPOINT, value: "http://collector:4317"}]',
  ),
  ...standIn('left', 'env: [{name: PEER_URL, value: "http://right"}]'),
  ...standIn('right', 'env: [{name: PEER_URL, value: "http://left"}, {name: API_URL, value: "http://api"}]'),
  manifest(
    'v1',
    'ConfigMap',
    'proxy',
    'data: {default.conf: "server { listen 80; location / { proxy_pass http://web; } }"}',
  ),
  pod(
    'proxy',
    'image: nginx:1.27, volumeMounts: [{name: a, mountPath: /etc/nginx/conf.d}], livenessProbe: {exec: {command: [curl, -fs, localhost]}, periodSeconds: 2, initialDelaySeconds: 20}',
    'volumes: [{name: a, configMap: {name: proxy}}]',
  ),
  service('proxy'),
  pod('client', 'image: curlimages/curl, command: [sleep, 1d]'),
]

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
  await run.api.putFile('app.yaml', btoa(documents.join('\n---\n')))
  await run.sh('kubectl apply -f app.yaml; sleep 40')
}, 120_000)

const statusOf = async (...hosts: string[]) => {
  const statuses = []
  for (const host of hosts)
    statuses.push(
      (await run.sh(`kubectl exec client -- curl -s -o /dev/null -w '%{http_code}' ${host} 2>&1; sleep 1`)).slice(0, 3),
    )
  return statuses.join(' ')
}
const findings = async () => {
  const context = await run.api.viewContext()
  return [...(await run.api.problems()), ...findWarnings(context), ...findNotes(context)].map(({ cause }) => cause)
}

it('fails nothing in a healthy application with a cycle and an absent collector', async () => {
  expect(await statusOf('proxy', 'web', 'api', 'left', 'right')).toBe('200 200 200 200 200')
  expect((await findings()).join()).not.toContain('assumed-call')
})

it('drafts a description from the arrows', async () => {
  const draft = await run.api.draftImageDescription(['acme/web:1', 'acme/api:1', 'acme/left:1', 'acme/right:1'])
  expect(draft.match(/calls: \[.*:\d+\]/g)).toEqual([
    'calls: [http://api:80]',
    'calls: [tcp://db:6379]',
    'calls: [tcp://right:80]',
    'calls: [tcp://left:80, http://api:80]',
  ])
  expect(draft).toContain('      /: ok\n')
})

it('spreads a failure through stand-ins and a proxy, and says what it assumes', async () => {
  await run.sh('kubectl scale deployment db --replicas=0; sleep 10')
  expect(await statusOf('proxy', 'web', 'api', 'right', 'left')).toBe('502 502 502 502 502')
  await statusOf('web')
  const written = [...(await run.api.viewContext()).recent(120_000)].find(
    (record) => record.type === 'write' && record.ref.kind === 'Deployment' && record.ref.name === 'web',
  )
  expect((await run.api.why(written?.id ?? 0)).failingCalls).toMatchObject([{ name: 'db', hasNoReadyPod: true }])
  const said = await run.sh('kubectl exec client -- curl -si api; kubectl logs deployment/api')
  expect(said).toContain('the stand-in assumes a call to db:6379, because DB_URL names it')
  expect(said).not.toContain('planted-password')
  expect(await findings()).toContain('assumed-call-fails')
})

it('leaves probes and the requests of containers alone', async () => {
  const waiting = pod('late', shell('sleep 1d'), `initContainers: [{name: wait, ${shell('wget -qO- proxy')}}]`)
  await run.api.putFile('late.yaml', btoa(waiting))
  await run.sh('kubectl apply -f late.yaml; sleep 30')
  expect(await run.sh(`kubectl get pods -l 'app in (api, late, proxy)' --no-headers`)).toMatch(
    /^(\S+ +1\/1 +Running +0 .*\n?){3}$/,
  )
})

it('follows a correction without a restart', async () => {
  const pods = await run.sh('kubectl get pods -o name')
  await run.sh('kubectl annotate service api wheelhouse/calls=-db; sleep 7')
  expect(await statusOf('web', 'left')).toBe('200 200')
  await run.sh('kubectl annotate service web wheelhouse/calls=db; sleep 2')
  expect(await statusOf('web', 'api')).toBe('502 200')
  await run.sh('kubectl annotate service web api wheelhouse/calls-; sleep 2')
  expect(await run.sh('kubectl get pods -o name')).toBe(pods)
})

it('recovers, and fails under a policy only once the call is confirmed', async () => {
  await run.sh('kubectl scale deployment db --replicas=1; sleep 15')
  expect(await statusOf('proxy', 'left', 'right')).toBe('200 200 200')
  const policy = manifest(
    'networking.k8s.io/v1',
    'NetworkPolicy',
    'db',
    'spec: {podSelector: {matchLabels: {app: db}}}',
  )
  await run.api.putFile('policy.yaml', btoa(policy))
  await run.sh('kubectl apply -f policy.yaml; sleep 5')
  expect(await statusOf('api')).toBe('200')
  await run.sh('kubectl annotate service api wheelhouse/calls=db; sleep 2')
  expect(await statusOf('api')).toBe('502')
  await run.sh('kubectl annotate service api wheelhouse/calls-; kubectl delete -f policy.yaml; sleep 5')
  expect(await statusOf('api')).toBe('200')
})

it('goes on calling a Service that has been deleted', async () => {
  await run.sh('kubectl delete service db; sleep 40')
  expect(await run.sh('kubectl exec client -- curl -s web')).toContain('no such host')
})

it('calls a misspelled Service, but no other absent one', async () => {
  await run.sh('kubectl create service clusterip orders-svc --tcp=80')
  await run.sh('kubectl set env deployment/api ORDERS_URL=http://billing:80; sleep 20')
  expect(await statusOf('api')).toBe('200')
  await run.sh('kubectl set env deployment/api ORDERS_URL=http://orders-scv:80; sleep 20')
  expect(await run.sh('kubectl exec client -- curl -s api')).toMatch(/orders-scv:80.*no such host/)
})

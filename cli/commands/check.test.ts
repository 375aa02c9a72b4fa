import { join } from 'node:path'
import { expect, it } from 'vitest'
import { invoke, temporaryDirectory } from '../testing/invoke.ts'

const deployment = (name: string, container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: app
        ${container.replaceAll('\n', '\n        ')}
`

it('waits for a slow starter, and exits with 0', async () => {
  const container = `image: example/shop:1
env: [{name: START_DELAY_SECONDS, value: '400'}]
readinessProbe: {httpGet: {path: /healthz, port: 8080}}`
  const directory = temporaryDirectory({ 'slow.yaml': deployment('slow', container) })
  expect(await invoke('check --nodes 1', [directory])).toEqual({ code: 0, stdout: 'No problems found.\n', stderr: '' })
})

it('finds crash loops that start late, a missing object and a rejected document', async () => {
  const directory = temporaryDirectory({
    'a.yaml': deployment('crashes', "image: busybox\ncommand: [sh, -c, 'sleep 100; exit 3']"),
    'b.yaml': deployment('killed', 'image: nginx\nlivenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 200}'),
    'c.yaml': deployment('secretive', 'image: nginx\nenvFrom: [{secretRef: {name: token}}]'),
    'd.yaml': 'apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: one}\n',
  })
  const { code, stdout } = await invoke('check --nodes 1 --json', [directory])
  const { problems, errors } = JSON.parse(stdout) as { problems: { object: string }[]; errors: string[] }
  expect(problems.map(({ object }) => object).sort()).toEqual([
    'Deployment/default/crashes',
    'Deployment/default/killed',
    'Deployment/default/secretive',
    expect.stringMatching(/^Widget\/.*one$/),
  ])
  expect([code, errors]).toEqual([1, []])
})

it('prints the file, the line and a command, and fails on a file without objects', async () => {
  const directory = temporaryDirectory({
    'app.yaml': deployment('web', 'image: nginx\nenvFrom: [{secretRef: {name: token}}]'),
    'empty.yaml': '# nothing\n',
  })
  const { code, stdout } = await invoke('check --nodes 1 --until 60s', [directory])
  expect(stdout).toContain(`${join(directory, 'app.yaml')}:12: Deployment/default/web\n`)
  expect(stdout).toMatch(/token.*\n {2}\$ kubectl /s)
  expect(stdout).toContain('empty.yaml: no objects passed to apply')
  expect(code).toBe(1)
})

it('exits with 1 if only a rehearsal does not complete', async () => {
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: bare}\nspec: {containers: [{name: app, image: nginx}]}\n'
  const { code, stdout } = await invoke('check --nodes 1 --rehearse', [temporaryDirectory({ 'pod.yaml': pod })])
  expect(stdout).toMatch(/No problems found.*Rehearsal drain: DID NOT COMPLETE.*This is a simulation/s)
  expect(code).toBe(1)
})

it.each([
  'check',
  'check missing.yaml',
  'check package.json --json -o trace',
  'check package.json -n a_b',
  'check package.json --stand-ins --until 1m',
])('rejects %s', async (line) => {
  expect((await invoke(line)).code).toBe(2)
})

it('sends requests to find a call to a wrong port, and quotes why a document was rejected', async () => {
  const service = (name: string): string =>
    `---\napiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: ${name}}, ports: [{port: 80, targetPort: 8080}]}\n`
  const directory = temporaryDirectory({
    'a.yaml':
      deployment('front', 'image: example/shop:1\nenv: [{name: UPSTREAM_URL, value: "http://back:81"}]') +
      service('front'),
    'b.yaml': deployment('back', 'image: example/shop:1') + service('back'),
    'c.yaml': deployment('typo', 'image: nginx\nreadynessProbe: {}'),
  })
  const { stdout } = await invoke('check --nodes 1', [directory])
  expect(stdout).toContain('The Service `back` is called on port `81`, but has only `80`.')
  expect(stdout).toMatch(/> .*unknown field.*readynessProbe/)
  expect(stdout).toContain('2 problems found.')
})

it('says how to build a kustomization', async () => {
  const { code, stderr } = await invoke('check', [temporaryDirectory({ 'kustomization.yml': 'resources: []' })])
  expect([code, stderr]).toEqual([2, expect.stringContaining('kubectl kustomize')])
})

it('says how to render a chart', async () => {
  const { code, stderr } = await invoke('check', [temporaryDirectory({ 'Chart.yaml': 'name: shop' })])
  expect([code, stderr]).toEqual([2, expect.stringContaining('helm template')])
})

it('reads subdirectories into a namespace, and adds stand-ins for all but a typo', async () => {
  const directory = temporaryDirectory({
    'settings.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n',
    'api/app.yaml': deployment(
      'api',
      'image: acme/api:1\nenvFrom: [{secretRef: {name: token}}]\nreadinessProbe: {httpGet: {port: 81}}',
    ).replace('{name: api}', '{name: api, namespace: backend}'),
    'web/app.yaml': deployment('web', 'image: nginx\nenvFrom: [{configMapRef: {name: setings}}]'),
  })
  const { stdout } = await invoke('check --nodes 1 -R -n shop --stand-ins --json', [directory])
  expect(JSON.parse(stdout)).toMatchObject({
    standIns: [{ missing: 'Namespace/backend' }, { missing: 'Secret/backend/token' }],
    problems: [{ missing: 'ConfigMap/shop/setings' }],
    warnings: [{ image: 'acme/api:1' }],
    errors: [],
  })
  expect((await invoke('check --nodes 0 --until 1s', [directory])).stderr).toContain('Add -R to read them')
})

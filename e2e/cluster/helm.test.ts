// Helm in the terminal, against one cluster. Expected messages are those of Helm 4.2.
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import { utf8Bytes } from '../../workers/apimachinery/utf8.ts'
import { packChart } from '../../workers/clients/helm/chart/archive.ts'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })

let cluster: Awaited<ReturnType<typeof createCluster>>

beforeAll(async () => {
  cluster = await createCluster({ nodes: 1 })
})
afterAll(() => cluster.close())

async function run(line: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(line, { timeout: '10m' })
  return stdout + stderr
}

const statuses = (release: string): Promise<string> =>
  run(`helm history ${release} -o json | jq -r '[.[].status] | join(" ")'`)

async function writeChart(name: string, files: Readonly<Record<string, string>>): Promise<void> {
  const all = { 'Chart.yaml': `apiVersion: v2\nname: ${name}\nversion: 0.1.0\n`, ...files }
  await cluster.writeFile('chart.tgz', Uint8Array.from(utf8Bytes(packChart(name, new Map(Object.entries(all))))))
  await run('tar -xzf chart.tgz')
}

const configMap = (name: string, rest = ''): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n${rest}`

it('installs, upgrades, rolls back and uninstalls a chart from a repository', async () => {
  const replicas = (): Promise<string> => run('kubectl get deployment web-nginx -o jsonpath={.status.readyReplicas}')
  expect(await run('helm install web bitnami/nginx')).toBe('Error: INSTALLATION FAILED: repo bitnami not found\n')
  await run('helm repo add bitnami https://charts.bitnami.com/bitnami')
  expect(await run('helm search repo apache --versions')).toMatch(/^bitnami\/apache\t10\.9\.1 /m)
  expect(await run('helm install web bitnami/nginx --version 18.1.0 --wait')).toContain(
    'STATUS: deployed\nREVISION: 1\n',
  )
  expect(await run('helm list')).toMatch(/^web \tdefault .*nginx-18\.1\.0/m)
  expect(await run('helm install web bitnami/nginx')).toContain('cannot reuse a name that is still in use')
  await run('helm upgrade web bitnami/nginx --set replicaCount=2 --wait')
  expect(await replicas()).toBe('2')
  await run('helm upgrade web bitnami/nginx --reuse-values --set service.type=NodePort')
  expect(await run('helm get values web -o json')).toBe('{"replicaCount":2,"service":{"type":"NodePort"}}\n')
  expect(
    await run('helm upgrade web bitnami/nginx --set image.tag=no-such-tag --rollback-on-failure --timeout 20s'),
  ).toContain('has been rolled back')
  expect(await run('helm rollback web 1 --wait')).toBe('Rollback was a success! Happy Helming!\n')
  expect(await replicas()).toBe('1')
  expect(await statuses('web')).toBe('superseded superseded superseded failed superseded deployed\n')
  expect(await run('helm status web')).toMatch(/==> v1\/Deployment\nNAME +READY.*\nweb-nginx +1\/1/)
  await run('kubectl scale deployment web-nginx --replicas 3')
  expect(await run('helm upgrade web bitnami/nginx')).toMatch(
    /conflict occurred while applying object default\/web-nginx.*\.spec\.replicas/,
  )
  expect(await run('helm upgrade web bitnami/nginx --force-conflicts')).toContain('STATUS: deployed')
  expect(await run('helm uninstall web; kubectl get deployments,secrets')).toBe(
    'release "web" uninstalled\nNo resources found in default namespace.\n',
  )
})

it('creates, lints, packages and tests a chart', async () => {
  expect(await run('helm create shop && helm lint shop')).toBe(
    'Creating shop\n==> Linting shop\n[INFO] Chart.yaml: icon is recommended\n\n1 chart(s) linted, 0 chart(s) failed\n',
  )
  expect(await run('helm package shop && helm install a shop-0.1.0.tgz --wait -n shop --create-namespace')).toContain(
    'STATUS: deployed',
  )
  expect(await run('helm test a -n shop --logs')).toMatch(
    /Phase: +Succeeded\n\nPOD LOGS: a-shop-test-connection\nConnecting to a-shop/,
  )
  expect(
    await run(
      'helm template a shop --set ingress.enabled=true,autoscaling.enabled=true | kubectl create --dry-run=server -f - -o name',
    ),
  ).toMatch(/horizontalpodautoscaler.autoscaling\/a-shop\ningress.networking.k8s.io\/a-shop\n/)
  expect(await run("echo 'a: b: c' > shop/templates/bad.yaml; helm lint shop")).toContain(
    '[ERROR] templates/bad.yaml: unable to parse YAML',
  )
})

it('runs hooks, installs crds/ first, looks up objects and honors the keep policy', async () => {
  await writeChart('parts', {
    'crds/toys.yaml': `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: toys.example.com},
      spec: {group: example.com, scope: Namespaced, names: {plural: toys, kind: Toy},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`,
    'templates/toy.yaml':
      '{{ if not .Values.noToy }}{apiVersion: example.com/v1, kind: Toy, metadata: {name: ball}}{{ end }}',
    'templates/kept.yaml': configMap(
      'kept',
      '  annotations: {helm.sh/resource-policy: keep}\ndata:\n  ip: {{ (lookup "v1" "Service" "default" "kubernetes").spec.clusterIP }}',
    ),
    'templates/hook.yaml': `apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: "before-hook-creation,hook-succeeded"}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: busybox, command: [{{ .Values.command | default "true" | quote }}]}]`,
  })
  expect(await run('helm install p ./parts --server-side=false')).toContain('STATUS: deployed')
  expect(await run('kubectl get toys,jobs -o name; kubectl get configmap kept -o jsonpath={.data.ip}')).toBe(
    'toy.example.com/ball\n10.96.0.1',
  )
  expect(await run('helm upgrade p ./parts --set noToy=true --set-string command=false')).toContain(
    'UPGRADE FAILED: pre-upgrade hooks failed',
  )
  expect(await run('kubectl get toys,jobs -o name')).toBe('toy.example.com/ball\njob.batch/migrate\n')
  expect(await run('helm upgrade p ./parts --set noToy=true >/dev/null; kubectl get toys,jobs -o name')).toBe('')
  expect(await run('helm install other ./parts')).toContain(
    'ConfigMap "kept" in namespace "default" exists and cannot be imported',
  )
  expect(await run('helm uninstall p --keep-history')).toContain('kept due to the resource policy:\n[ConfigMap] kept\n')
  expect(await statuses('p')).toBe('superseded failed uninstalled\n')
})

it('sees the result of a hook Job that deletes itself, and of a test pod with a stand-in', async () => {
  await writeChart('brief', {
    'templates/hook.yaml': `{apiVersion: batch/v1, kind: Job, metadata: {name: brief, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}},
      spec: {ttlSecondsAfterFinished: 0, backoffLimit: 0, template: {spec: {restartPolicy: Never,
      containers: [{name: main, image: busybox, command: [sh, -c, "exit {{ .Values.code | default 0 }}"]}]}}}}`,
    'templates/test.yaml': `{apiVersion: v1, kind: Pod, metadata: {name: brief-test, annotations: {helm.sh/hook: test}},
      spec: {restartPolicy: Never, containers: [{name: main, image: example.com/shop/checks}]}}`,
  })
  expect(await run('helm install brief ./brief --timeout 1m')).toContain('STATUS: deployed')
  expect(await run('helm test brief --timeout 1m')).toMatch(/Phase: +Succeeded/)
  expect(await run('helm upgrade brief ./brief --set code=1 --timeout 1m')).toContain('Job Failed. failed: 1/1')
})

it('downloads dependencies and checks values against a schema', async () => {
  await writeChart('site', {
    'Chart.yaml':
      'apiVersion: v2\nname: site\nversion: 0.1.0\ndependencies:\n- {name: podinfo, version: 6.7.x, repository: "oci://ghcr.io/stefanprodan/charts"}\n',
    'values.schema.json': '{"properties": {"size": {"type": "integer", "minimum": 3}}}',
  })
  expect(await run('helm template site')).toContain('missing in charts/ directory: podinfo')
  expect(await run('helm dependency update site >/dev/null 2>&1; ls site/charts')).toBe('podinfo-6.7.1.tgz\n')
  expect(await run('helm template site --set podinfo.replicaCount=5')).toContain('  replicas: 5\n')
  expect(await run('helm template site --set size=1')).toContain("site:\n- at '/size': minimum: got 1, want 3\n")
})

it('serves charts that the API server accepts, and says what is outside the simulation', async () => {
  const charts = JSON.parse(await run('helm search hub -o json')) as { name: string; repository: string }[]
  const served = charts.filter(({ repository }) => repository.startsWith('https://'))
  expect(served).toHaveLength(14)
  for (const { name, repository } of served)
    expect(
      await run(`helm template a ${name} --repo ${repository} | kubectl create --dry-run=server -f - >/dev/null`),
      name,
    ).toMatch(repository.includes('bitnami') ? /^Note: the real chart fails to pull[^\n]*\n$/ : /^$/)
  expect(await run('helm repo add x https://charts.example.org')).toContain('outside the simulation')
  expect(await run('helm install x bitnami/nginx --verify')).toBe(
    'Error: --verify is not supported in this simulation\n',
  )
  expect(await run('ssh control-plane helm list -A -q')).toContain('a\n')
})

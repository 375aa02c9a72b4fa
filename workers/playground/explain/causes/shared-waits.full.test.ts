// Workloads that start together share queues, locks and caches. None of them is a cause of another.
import { expect, it } from 'vitest'
import { claim, manifest, service } from '../../problems/causes/testing/reproduce.ts'
import { TestRun } from '../../saved/testing/test-run.ts'

const names = ['alpha', 'bravo', 'charlie', 'delta']
const workload = (name: string, index: number) => [
  claim(name),
  service(name),
  manifest(
    'apps/v1',
    'Deployment',
    name,
    `spec:
  replicas: 2
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      volumes: [{name: a, configMap: {name: shared}}${index > 1 ? `, {name: b, persistentVolumeClaim: {claimName: ${name}}}` : ''}]
      containers:
      - name: app
        image: acme/${name}:1
        ports: [{containerPort: 80}]
        envFrom: [{configMapRef: {name: shared}}]
        volumeMounts: [{name: a, mountPath: /a}${index > 1 ? ', {name: b, mountPath: /b}' : ''}]`,
  ),
]

it('gives no workload as the cause of another', async () => {
  const run = await TestRun.start(1)
  await run.sh('kubectl create configmap shared; kubectl create quota all --hard=pods=20; sleep 5')
  await run.api.putFile('app.yaml', btoa(names.flatMap(workload).join('\n---\n')))
  const records: { id: number; name: string }[] = []
  await run.sh('kubectl apply -f app.yaml; sleep 90')
  const context = await run.api.viewContext()
  for (const record of context.recent(95_000))
    if (record.type === 'write' && names.some((name) => record.ref.name.startsWith(name)))
      records.push({ id: record.id, name: `${record.ref.kind}/${record.ref.name}` })
  expect(records.length).toBeGreaterThan(100)
  const wrong = []
  for (const { id, name } of records) {
    const others = new RegExp(names.filter((one) => !name.includes(one)).join('|'))
    const { steps } = await run.api.why(id)
    const last = steps.findLastIndex(({ fact }) => others.test(JSON.stringify(fact.values)))
    if (last >= 0)
      wrong.push(
        `${name}: ${steps
          .slice(last, last + 3)
          .map(({ source, text }) => `${source} ${text.slice(-110)}`)
          .join(' > ')}`,
      )
  }
  expect(wrong).toEqual([])
}, 120_000)

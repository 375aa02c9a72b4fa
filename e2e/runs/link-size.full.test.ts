// The lengths of links, for the first screen's shop.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Recording } from '#workers/contract/recording.ts'
import { TestRun } from '#workers/playground/saved/testing/test-run.ts'
import { share } from '#workers/playground/share/testing/share-run.ts'
import { packRun } from '../../src/features/share/run-link.ts'

const shop = readFileSync('public/manifests/small-shop.yaml', 'utf8')
const qrLength = 2953
/** Room for the site's address. */
const addressLength = 100

const notes = (image: string, port: number, key: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: notes
spec:
  replicas: 2
  selector:
    matchLabels: {app: notes}
  template:
    metadata:
      labels: {app: notes}
    spec:
      containers:
        - name: notes
          image: ${image}
          env:
            - name: GREETING
              valueFrom:
                configMapKeyRef: {name: notes, key: ${key}}
          readinessProbe:
            httpGet: {path: /, port: ${port}}
`
const save = (name: string, text: string): string => `cat > ${name} <<'END'\n${text}END`
const look = (app: string): string[] => [
  'kubectl get pods -o wide',
  `kubectl describe pods -l app=${app} | tail -20`,
  `kubectl logs deployment/${app} --tail=5`,
]

/** One line every 30 seconds. */
const halfHour = [
  'kubectl get all',
  'kubectl scale deployment shop --replicas=6',
  'kubectl create configmap notes --from-literal=greeting=hello',
  ...[
    notes('ngnix:1.27', 8080, 'greting'),
    notes('nginx:1.27', 8080, 'greting'),
    notes('nginx:1.27', 8080, 'greeting'),
    notes('nginx:1.27', 80, 'greeting'),
  ].flatMap((text) => [save('notes.yaml', text), 'kubectl apply -f notes.yaml', ...look('notes')]),
  'kubectl expose deployment notes --port=80 --target-port=8080',
  'kubectl run test --rm -i --restart=Never --image=busybox -- wget -qO- -T2 notes',
  'kubectl get endpointslices',
  'kubectl describe service notes',
  `kubectl patch service notes -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`,
  'kubectl run test --rm -i --restart=Never --image=busybox -- wget -qO- -T2 notes',
  'kubectl create deployment db --image=postgres:16',
  ...look('db'),
  'kubectl create secret generic db --from-literal=POSTGRES_PASSWORD=tide-table-77',
  'kubectl set env deployment/db --from=secret/db',
  'kubectl expose deployment db --port=5432',
  'kubectl get pods',
  'kubectl set image deployment/notes notes=nginx:1.277',
  'kubectl rollout status deployment/notes --timeout=20s',
  ...look('notes'),
  'kubectl rollout history deployment/notes',
  'kubectl rollout undo deployment/notes',
  'kubectl drain worker-2',
  'kubectl drain worker-2 --ignore-daemonsets --delete-emptydir-data --timeout=25s',
  'kubectl get pods -o wide',
  'kubectl uncordon worker-2',
  'kubectl create job once --image=busybox -- echo done',
  'kubectl logs job/once',
  'kubectl delete job once',
  'kubectl create deployment cache --image=redis:7 --replicas=2',
  'kubectl exec deployment/cache -- redis-cli ping',
  'kubectl delete deployment cache',
  'kubectl rollout restart deployment/shop',
  'kubectl get events --sort-by=.lastTimestamp | tail',
  'kubectl top pods',
  'kubectl scale deployment shop --replicas=3',
  'kubectl get deployments',
  'kubectl get all',
]

async function lengthOf(recording: Recording): Promise<number> {
  return (await packRun({ recording, view: {}, name: '' })).length
}

async function shopRun(): Promise<TestRun> {
  const run = await TestRun.start(3)
  await run.api.submit({ type: 'save', name: 'shop.yaml', text: shop, isExample: true })
  await run.sh('kubectl apply -f shop.yaml; sleep 30')
  return run
}

it('fits the shop with one change, its traffic and its open file into a QR code', { timeout: 120_000 }, async () => {
  const run = await shopRun()
  await run.api.chaos({ type: 'traffic', target: 'service/default/shop', perSecond: 4 })
  await run.sh('kubectl scale deployment shop --replicas=5; sleep 30')
  const { recording, differences } = await share(run, ['shop.yaml'])
  expect(differences).toEqual([])
  expect(await lengthOf(recording)).toBeLessThanOrEqual(qrLength - addressLength)
})

it('is half as long without the history, after half an hour of work with mistakes', { timeout: 120_000 }, async () => {
  const run = await shopRun()
  expect(halfHour).toHaveLength(60)
  for (const line of halfHour) {
    const nextMs = run.frame.headMs + 30_000
    await run.sh(line)
    await run.api.runUntil(Math.max(nextMs, run.frame.headMs))
  }
  const { recording, differences } = await share(run, ['shop.yaml', 'notes.yaml'])
  expect(differences).toEqual([])
  expect(await lengthOf(recording)).toBeLessThanOrEqual((await lengthOf(await run.api.recording())) / 2)
})

import { beforeAll, expect, it } from 'vitest'
import type { PodReason } from '../../contract/pod-reason.ts'
import type { ObjectView } from '../../contract/views.ts'
import { nginx, pod, reproduce, shell } from '../problems/causes/testing/reproduce.ts'
import { TestRun } from '../saved/testing/test-run.ts'

const probe = (type: string) => `${nginx}, ${type}Probe: {tcpSocket: {port: 1}, periodSeconds: 1}`
const mount = `${nginx}, volumeMounts: [{name: v, mountPath: /v}]`
/** Each pod is named after its reason. */
const faults: readonly (readonly [reason: PodReason, container: string, spec?: string])[] = [
  ['cpu', `${nginx}, resources: {requests: {cpu: 9}}`],
  ['memory', `${nginx}, resources: {requests: {memory: 1Ti}}`],
  ['labels', nginx, 'nodeSelector: {disk: ssd}'],
  ['claim-missing', mount, 'volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]'],
  ['gated', nginx, 'schedulingGates: [{name: wait}]'],
  ['other-scheduler', nginx, 'schedulerName: mine'],
  ['secret', mount, 'volumes: [{name: v, secret: {secretName: login}}]'],
  ['config-map', `${nginx}, envFrom: [{configMapRef: {name: settings}}]`],
  ['key', `${nginx}, env: [{name: A, valueFrom: {configMapKeyRef: {name: kube-root-ca.crt, key: a}}}]`],
  ['image-missing', 'image: nginx:nope'],
  ['image-name', 'image: NGINX'],
  ['start', 'image: busybox, command: [/nope]'],
  ['crashing', shell('exit 1')],
  ['exiting', shell('exit 0')],
  ['init', nginx, `initContainers: [{name: first, ${shell('exit 1')}}]`],
  ['starting', `image: 'example/shop:2', readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}`],
  ['readiness', probe('readiness')],
  ['liveness', probe('liveness')],
  ['startup', probe('startup')],
]

let run: TestRun
const pods = new Map<string, ObjectView>()
const seen = new Map<string, Set<string>>()

beforeAll(async () => {
  run = await TestRun.start(2)
  run.onFrame = ({ objects }) => {
    for (const object of objects) {
      if (object.pod) pods.set(object.name, object)
      const why = object.pod?.why
      if (why && why !== 'queued') seen.set(object.name, (seen.get(object.name) ?? new Set<string>()).add(why))
    }
  }
  await reproduce(run, 'faults', { documents: [pod('healthy', nginx), ...faults.map((fault) => pod(...fault))] })
  for (let i = 0; i < 20; i++) await run.sh('sleep 3')
}, 120_000)

it.each(faults.map(([reason]) => reason))('gives a pod the reason %s and no other', (reason) => {
  expect(seen.get(reason)).toEqual(new Set(reason === 'readiness' ? ['starting', reason] : [reason]))
})

it('gives a healthy pod no reason, and the verdicts that placed it', async () => {
  expect(seen.has('healthy')).toBe(false)
  const verdicts = await run.api.verdicts(pods.get('healthy')?.uid ?? '')
  expect(verdicts?.nodes).toContainEqual({ machine: 'control-plane', rejection: 'taint' })
  expect(verdicts?.nodes).toContainEqual({
    machine: pods.get('healthy')?.pod?.node,
    score: Math.max(...(verdicts?.nodes ?? []).map(({ score = 0 }) => score)),
  })
})

it('drops a reason once the fault is fixed, and restores it on a rewind', async () => {
  const reasons = () => ['secret', 'labels'].map((name) => pods.get(name)?.pod?.why)
  const atMs = run.frame.headMs
  await run.sh('kubectl create secret generic login; kubectl label node worker-1 disk=ssd; sleep 80')
  expect(reasons()).toEqual([undefined, undefined])
  await run.api.seek(atMs)
  expect(reasons()).toEqual(['secret', 'labels'])
})

it('counts the rejections that a large cluster does not list', async () => {
  const large = await TestRun.start(42)
  await reproduce(large, 'large', { documents: [pod('picky', nginx, 'nodeSelector: {disk: ssd}')] })
  const uid = await large.sh('sleep 1; kubectl get pod picky -o jsonpath={.metadata.uid}')
  const { nodes = [], unlisted = [] } = (await large.api.verdicts(uid)) ?? {}
  const all = [...nodes, ...unlisted.flatMap((group) => Array.from({ length: group.count }, () => group))]
  expect(all.filter(({ rejection }) => rejection === 'labels')).toHaveLength(42)
  expect(all).toHaveLength(43)
}, 120_000)

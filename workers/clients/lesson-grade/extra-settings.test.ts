import { expect, it } from 'vitest'
import { extraSettings } from './extra-settings.ts'

const node = { kind: 'Node', metadata: { name: 'n', labels: { disk: 'ssd' } } }
const find = (kind: string, spec: object) => extraSettings({ kind, metadata: { name: 'a' }, spec }, [node])
const revision = { 'pod-template-hash': 'abc' }
const idle = { image: 'nginx:1.27', command: ['sleep'], args: ['1d'] }
const mounting = (source: object, ...modes: boolean[]) => ({
  volumes: [{ name: 'v', ...source }],
  containers: modes.map((readOnly) => ({ volumeMounts: [{ name: 'v', mountPath: '/v', readOnly }] })),
})

it.each<[string, string, object]>([
  ['paused: true', 'Deployment', { paused: true }],
  ['jobTemplate.spec.parallelism: 0', 'CronJob', { jobTemplate: { spec: { parallelism: 0 } } }],
  [
    'behavior.scaleUp.selectPolicy: Disabled',
    'HorizontalPodAutoscaler',
    { behavior: { scaleUp: { selectPolicy: 'Disabled' } } },
  ],
  ['selector: pod-template-hash', 'NetworkPolicy', { podSelector: { matchLabels: revision } }],
  ['nodeName: gone', 'Pod', { containers: [], nodeName: 'gone' }],
  ['nodeSelector: {"disk":"hdd"}', 'Pod', { containers: [], nodeSelector: { disk: 'hdd' } }],
  [
    'command: sh -c while :; do sleep 9; done',
    'Pod',
    { containers: [{ image: 'nginx', args: ['sh', '-c', 'while :; do sleep 9; done'] }] },
  ],
  ['schedulingGates: hold', 'Pod', { schedulingGates: [{ name: 'hold' }] }],
  ['command: sleep 1d', 'Deployment', { template: { spec: { containers: [idle] } } }],
  ['readOnly: true (/v)', 'Pod', mounting({ emptyDir: {} }, true)],
  ['readOnly: true (/v)', 'Pod', mounting({ persistentVolumeClaim: { readOnly: true } }, false)],
])('reports %s in a %s', (setting, kind, spec) => {
  expect(find(kind, spec)).toEqual([setting])
})

it.each<[string, string, object]>([
  ['harmless values', 'CronJob', { suspend: false, startingDeadlineSeconds: 60 }],
  ['the deadline of a Job', 'Job', { activeDeadlineSeconds: 60 }],
  ['the selector of a ReplicaSet', 'ReplicaSet', { selector: { matchLabels: revision } }],
  ['a placement that a node matches', 'Pod', { containers: [], nodeName: 'n', nodeSelector: { disk: 'ssd' } }],
  ['an idle shell', 'Pod', { containers: [{ ...idle, image: 'busybox' }] }],
  ['an idle container beside the server', 'Pod', { containers: [idle, { image: 'nginx' }] }],
  ['a delayed start', 'Pod', { containers: [{ image: 'nginx', command: ['sh', '-c', 'sleep 1; nginx'] }] }],
  ['a read-only Secret', 'Pod', mounting({ secret: {} }, true)],
  ['a reader beside a writer', 'Pod', mounting({ emptyDir: {} }, true, false)],
])('ignores %s', (_, kind, spec) => {
  expect(find(kind, spec)).toEqual([])
})

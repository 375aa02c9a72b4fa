import { expect, it } from 'vitest'
import { extraSettings } from './extra-settings.ts'

const find = (kind: string, spec: object) => extraSettings({ kind, metadata: { name: 'a' }, spec })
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
  ['an idle shell', 'Pod', { containers: [{ ...idle, image: 'busybox' }] }],
  ['an idle container beside the server', 'Pod', { containers: [idle, { image: 'nginx' }] }],
  ['a delayed start', 'Pod', { containers: [{ image: 'nginx', command: ['sh', '-c', 'sleep 1; nginx'] }] }],
  ['a read-only Secret', 'Pod', mounting({ secret: {} }, true)],
  ['a reader beside a writer', 'Pod', mounting({ emptyDir: {} }, true, false)],
])('ignores %s', (_, kind, spec) => {
  expect(find(kind, spec)).toEqual([])
})

import { expect, it } from 'vitest'
import { clusterContents } from './cluster-contents.ts'

const object = (kind: string, name: string, more = {}) => ({
  kind,
  name,
  owner: '',
  labels: {},
  createdAtMs: 10,
  ...more,
})

it('names the user’s work first, and nothing that Kubernetes made', () => {
  const objects = [
    object('Deployment', 'shop', { createdAtMs: 0 }),
    object('Deployment', 'coredns', { origin: 'system' }),
    object('ConfigMap', 'settings'),
    object('ConfigMap', 'kube-root-ca.crt'),
    object('Deployment', 'demo-web', { labels: { 'app.kubernetes.io/instance': 'demo' } }),
    object('Pod', 'demo-web-1', { owner: 'uid' }),
  ]
  expect(clusterContents(objects, ['web/'], 5)).toBe('demo, web/, settings, shop')
  expect(clusterContents(objects, ['b', 'a'], 5)).toBe('demo, a, b, settings, …')
})

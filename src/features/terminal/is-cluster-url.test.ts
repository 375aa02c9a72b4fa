import { expect, it } from 'vitest'
import { isClusterUrl } from './is-cluster-url.ts'

const objects = [
  { kind: 'Namespace', name: 'shop' },
  { kind: 'Ingress', name: 'web', hosts: ['hello-world.info', '*.acme.io'] },
]

it.each([
  'http://localhost:8080/',
  'http://192.168.1.101:30080',
  'http://[::1]:8080',
  'http://worker-1:30080',
  'http://shop.192.168.1.101.nip.io',
  'https://web.default.svc.cluster.local./a',
  'http://web.shop',
  'http://shop.example.com',
  'http://HELLO-WORLD.info/v2',
  'http://eu.acme.io',
])('keeps %s in the simulation', (url) => {
  expect(isClusterUrl(url, objects)).toBe(true)
})

it.each(['https://kubernetes.io/docs/', 'https://github.com/helm/helm', 'http://acme.io'])(
  'leaves %s to a real tab',
  (url) => {
    expect(isClusterUrl(url, objects)).toBe(false)
  },
)

import { expect, it } from 'vitest'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { TrafficSettings } from '../../contract/fault.ts'
import { type Destination, destinationOf, type ListObjects, redirectedTo, urlOf } from './destination.ts'

const object = (kind: string, name: string, spec: object, annotations = {}): KubeObject =>
  ({
    kind,
    metadata: { namespace: 'default', name, annotations },
    spec,
    status: { loadBalancer: { ingress: [{ ip: '10.0.0.1' }] } },
  }) as KubeObject
const rule = (host: string, path: string, name: string, pathType = 'Prefix'): object => ({
  host,
  http: { paths: [{ path, pathType, backend: { service: { name } } }] },
})
const route = (name: string, sectionName: string, match: object): KubeObject =>
  object('HTTPRoute', name, {
    parentRefs: [{ name: 'edge', sectionName }],
    hostnames: ['elsewhere.test', `${name}.edge.test`],
    rules: [{ matches: [match], backendRefs: [{ name }] }],
  })
const objects = [
  object('Service', 'web', { ports: [{ port: 8080 }, { port: 443 }] }),
  object('Service', 'dns', { ports: [{ port: 53, protocol: 'UDP' }, { port: 9153 }] }),
  object('Service', 'syslog', { ports: [{ port: 514, protocol: 'UDP' }] }),
  object('Service', 'offloaded', { ports: [{ name: 'https', port: 443, targetPort: 8080 }] }),
  object('Ingress', 'two', { rules: [{ host: 'bare.test' }, rule('a.test', '/a', 'a'), rule('b.test', '/b', 'b')] }),
  object('Ingress', 'exact', { rules: [rule('c.test', '/c++', 'c', 'Exact')] }),
  object('Ingress', 'wild', { rules: [rule('*.wild.test', '/', 'a'), rule('www.wild.test', '/', 'b')] }),
  object('Ingress', 'fallback', { defaultBackend: { service: { name: 'd' } }, rules: [rule('d.test', '/api', 'a')] }),
  object(
    'Ingress',
    'secure',
    { rules: [rule('e.test', '/', 'a')] },
    { 'traefik.ingress.kubernetes.io/router.tls': 'true' },
  ),
  object('Gateway', 'edge', {
    listeners: [
      { name: 'http', port: 80, protocol: 'HTTP', hostname: '*.edge.test' },
      { name: 'https', port: 8443, protocol: 'HTTPS', hostname: '*.edge.test' },
    ],
  }),
  route('canary', 'http', { headers: [{ name: 'X-Canary', value: 'yes' }], queryParams: [{ name: 'v', value: '2' }] }),
  route('items', 'https', { path: { type: 'RegularExpression', value: '/items/\\d+' } }),
]
const list: ListObjects = <T>(_: string, kind: string) => objects.filter((one) => one.kind === kind) as T[]
const destination = (target: string, settings: TrafficSettings = {}): Destination | undefined =>
  destinationOf({ type: 'traffic', target: target.replace('/', '/default/'), perSecond: 1, ...settings }, list)

it.each<[string, TrafficSettings, string | undefined]>([
  ['service/web', {}, 'http://web:8080/'],
  ['service/web', { port: 443 }, 'https://web/'],
  ['service/dns', {}, 'http://dns:9153/'],
  ['service/syslog', {}, undefined],
  ['service/offloaded', {}, 'http://offloaded:443/'],
  ['ingress/two', {}, 'http://a.test/a'],
  ['ingress/two', { service: 'b' }, 'http://b.test/b'],
  ['ingress/two', { host: 'b.test' }, 'http://b.test/b'],
  ['ingress/two', { path: '/b/1' }, 'http://b.test/b/1'],
  ['ingress/exact', {}, 'http://c.test/c++'],
  ['ingress/wild', {}, 'http://www2.wild.test/'],
  ['ingress/fallback', { service: 'd' }, 'http://d.test/'],
  ['ingress/secure', {}, 'https://e.test/'],
  ['gateway/edge', {}, 'https://items.edge.test:8443/items/1'],
  ['gateway/edge', { service: 'canary' }, 'http://canary.edge.test/?v=2'],
])('sends to %s with %o at %s', (target, settings, url) => {
  const found = destination(target, settings)
  expect(found && urlOf(found)).toBe(url)
})

it('sends the headers that a route requires', () => {
  expect(destination('gateway/edge', { service: 'canary' })?.headers).toEqual({ 'x-canary': 'yes' })
})

it.each([
  ['/login', 'service/default/web http://web:8080/login'],
  ['next?page=2#top', 'service/default/web http://web:8080/docs/next?page=2'],
  ['http://web/docs/', 'service/default/web http://web:8080/docs/'],
  ['https://web', 'service/default/web https://web/'],
  ['//b.test/b', 'ingress/default/two http://b.test/b'],
  ['http://dns.default.svc:9153/', 'service/default/dns http://dns.default.svc:9153/'],
  ['https://login.example.org/', 'outside'],
])('follows a redirect to %s', (location, expected) => {
  const next = redirectedTo(location, destination('service/web', { path: '/docs/a' }) as Destination, list)
  expect(typeof next === 'object' ? `${next.target} ${urlOf(next)}` : next).toBe(expected)
})

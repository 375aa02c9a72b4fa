// The individual checks of /healthz, /livez and /readyz. Loaded lazily, when a client asks for details or a check
// fails. Like apiserver/pkg/server/healthz.
import type { RequestContext } from './endpoints/request-context.ts'
import type { Server } from './server.ts'

const text = { 'content-type': 'text/plain; charset=utf-8' }

/** Upstream's post-start hooks. They cannot fail here, and pass once the caches are synced. */
const hooks = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'peer-endpoint-reconciler-controller',
  'start-cluster-authentication-info-controller',
  'start-kube-apiserver-identity-lease-controller',
  'start-kube-apiserver-identity-lease-garbage-collector',
  'storage-readiness',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'aggregator-reload-proxy-client-cert',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-wait-for-first-sync',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
]
const lastHooks = ['apiservice-openapi-controller', 'apiservice-openapiv3-controller']

/** Responds with all checks of a root path, or with the check named `one`. Returns false if there is no such check. */
export function serveChecks(server: Server, context: RequestContext, root: string, one: string): boolean {
  const checks = checksOf(server, root)
  if (one !== '') return respondToCheck(checks.get(one), context)
  const excluded = new Set(
    [...context.request.path.matchAll(/[?&]exclude=([^&]*)/g)].map(([, name = '']) => decodeURIComponent(name)),
  )
  const failed = [...checks].filter(([name, ok]) => !ok && !excluded.has(name))
  const lines = [...checks].map(([name, ok]) => {
    if (excluded.has(name)) return `[+]${name} excluded: ok`
    return ok ? `[+]${name} ok` : `[-]${name} failed: reason withheld`
  })
  const unknown = [...excluded].filter((name) => !checks.has(name)).map((name) => JSON.stringify(name))
  if (unknown.length > 0)
    lines.push(`warn: some health checks cannot be excluded: no matches for ${unknown.join(', ')}`)
  if (failed.length > 0) context.respond(500, `${lines.join('\n')}\n${root} check failed\n`, text)
  else if (context.info.query.has('verbose')) context.respond(200, `${lines.join('\n')}\n${root} check passed\n`, text)
  else context.respond(200, 'ok', text)
  return true
}

function respondToCheck(ok: boolean | undefined, { respond }: RequestContext): boolean {
  if (ok === undefined) return false
  respond(ok ? 200 : 500, ok ? 'ok' : 'internal server error: reason withheld\n', text)
  return true
}

/** The checks of a root path, and whether each passes. */
export function checksOf({ ready, etcdReachable }: Server, root: string): ReadonlyMap<string, boolean> {
  const checks = new Map([
    ['ping', true],
    ['log', true],
  ])
  if (root !== 'readyz') checks.set('loopback-serving-certificate', true)
  checks.set('etcd', etcdReachable)
  if (root === 'readyz') {
    checks.set('etcd-readiness', etcdReachable)
    checks.set('informer-sync', ready)
  }
  for (const hook of hooks) checks.set(`poststarthook/${hook}`, ready)
  checks.set('autoregister-completion', ready)
  for (const hook of lastHooks) checks.set(`poststarthook/${hook}`, ready)
  if (root === 'readyz') checks.set('shutdown', true)
  return checks
}

// Serves /version, and the fast path of /healthz, /livez and /readyz for a healthy server. Like
// apiserver/pkg/server/healthz.
import type { RequestContext } from './endpoints/request-context.ts'
import type { Server } from './server.ts'

const text = { 'content-type': 'text/plain; charset=utf-8' }

/** Returns false if the path is not one of these. */
export function serveHealth(server: Server, context: RequestContext): boolean {
  const [, root = '', ...rest] = context.info.path.split('/')
  if (root === 'version' && rest.join('') === '') {
    context.respond(200, server.version)
    return true
  }
  if (root !== 'healthz' && root !== 'livez' && root !== 'readyz') return false
  // Kubelets and load balancers poll every second, so respond without loading the individual checks.
  if (server.ready && server.etcdReachable && rest.length === 0 && context.info.query.size === 0) {
    context.respond(200, 'ok', text)
    return true
  }
  return server.parts.need(checks).serveChecks(server, context, root, rest.join('/'))
}

const checks = () => import('./health-checks.ts')

// /healthz, /livez and /readyz while all is well, and /version.
// Like apiserver/pkg/server/healthz.
import type { RequestContext } from './endpoints/request-context.ts'
import type { Server } from './server.ts'

const text = { 'content-type': 'text/plain; charset=utf-8' }

/** Whether the path was one of these. */
export function serveHealth(server: Server, context: RequestContext): boolean {
  const [, root = '', ...rest] = context.info.path.split('/')
  if (root === 'version' && rest.join('') === '') {
    context.respond(200, server.version)
    return true
  }
  if (root !== 'healthz' && root !== 'livez' && root !== 'readyz') return false
  // Kubelets and load balancers ask every second; who asks for nothing more is told no more.
  if (server.ready && server.etcdReachable && rest.length === 0 && context.info.query.size === 0) {
    context.respond(200, 'ok', text)
    return true
  }
  return server.parts.need(checks).serveChecks(server, context, root, rest.join('/'))
}

const checks = () => import('./health-checks.ts')

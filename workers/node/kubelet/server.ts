// The kubelet's own server on port 10250: logs, commands, the pods it knows, what they use; /healthz on 10248; and the read-only port.

import { acceptHandshake } from '../../component-base/handshake.ts'
import { klog } from '../../component-base/klog.ts'
import type { Http } from '../../protocols/http.ts'
import type { Kubelet } from '../../protocols/kubelet.ts'
import type { Host } from '../../simulation/host.ts'
import { Lazy } from '../../simulation/lazy.ts'
import type { CriClient } from './cri-client.ts'
import type { ServerSources } from './server-sources.ts'
import type { ServerTls } from './tls/server-tls.ts'
import { isAuthenticated } from './tls/server-tls.ts'

export function serveKubelet(host: Host, cri: CriClient, tls: ServerTls, sources: ServerSources): void {
  const { healthzPort = 10248, healthzBindAddress, readOnlyPort, address, enableServer } = sources.config.fields
  const securePort = sources.config.port
  const bind = /^[1-9].*/.exec(String(address))?.[0]
  if (healthzPort)
    host.network.listen<Http>(
      'http',
      Number(healthzPort),
      (exchange) =>
        exchange.respond({ status: exchange.request.path === '/healthz' ? 200 : 404, headers: {}, body: 'ok' }),
      (healthzBindAddress as string | undefined) || '127.0.0.1',
    )
  for (const port of [enableServer === false ? 0 : securePort, Number(readOnlyPort)])
    if (port)
      host.network.listen<Http>(
        'http',
        port,
        async (exchange) => {
          const { serveHttp } = await host.load(() => import('./server-http.ts'))
          await serveHttp(host, cri, sources, exchange, port === securePort ? tls : undefined)
        },
        bind,
      )
  if (enableServer === false) return
  const handlers = new Lazy(host, () => import('./server-handlers.ts'))
  host.network.listen<Kubelet>(
    'kubelet',
    securePort,
    (exchange) => {
      if (!acceptHandshake(host, exchange, tls.certificate)) return
      if (isAuthenticated(host, tls, exchange.request))
        return handlers.use(({ handleRequest }) => handleRequest(host, cri, sources, exchange))
      exchange.respond({ status: 401, headers: {}, body: 'Unauthorized' })
      exchange.end()
    },
    bind,
  )
  klog(host, 'I', 'server.go:180', 'Starting to listen', { address: bind ?? '0.0.0.0', port: securePort })
}

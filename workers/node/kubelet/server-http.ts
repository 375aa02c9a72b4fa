// The kubelet's endpoints for clients such as curl. The API server and metrics-server use the `kubelet` protocol instead.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { acceptHandshake } from '../../component-base/handshake.ts'
import type { Http, HttpRequest, HttpResponse } from '../../protocols/http.ts'
import { noticeHeader } from '../../protocols/internet.ts'
import type { KubeApiRequest } from '../../protocols/kube-api.ts'
import type { Kubelet } from '../../protocols/kubelet.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import type { CriClient } from './cri-client.ts'
import { rejectionOf } from './server-auth.ts'
import { handleRequest } from './server-handlers.ts'
import type { ServerSources } from './server-sources.ts'
import type { ServerTls } from './tls/server-tls.ts'

/** Without `tls`, this is the read-only port, which asks for no credentials. */
export async function serveHttp(
  host: Host,
  cri: CriClient,
  sources: ServerSources,
  exchange: ServerExchange<Http>,
  tls: ServerTls | undefined,
): Promise<void> {
  const { handshake, path } = exchange.request
  const send = (status: number, body: string, type = 'text/plain; charset=utf-8'): void => {
    const headers = { 'content-type': type, ...(status === 501 && { [noticeHeader]: body }) }
    exchange.respond({ status, headers, body: status === 501 ? '' : body, certificate: tls?.certificate })
  }
  if (handshake && !tls) return exchange.respond({ status: 0, headers: {}, body: '' })
  if (tls && !handshake)
    return exchange.respond({ status: 400, headers: {}, body: 'Client sent an HTTP request to an HTTPS server.\n' })
  if (
    tls &&
    !acceptHandshake(
      host,
      adapt(exchange, (response) => exchange.respond(response as HttpResponse)),
      tls.certificate,
    )
  )
    return
  const rejection = tls ? await rejectionOf(host, sources, tls, exchange.request) : readOnlyRejection(path)
  if (rejection) return send(...rejection)
  if (/^\/(exec|attach|portForward)\//.test(path)) return send(400, 'Upgrade request required')
  if (path.startsWith('/run/') || /[?&]follow=true/.test(path))
    return send(501, notSupported(`${path} over plain HTTP`, 'Use kubectl.'))
  let log: string | undefined
  handleRequest(host, cri, sources, {
    ...adapt(exchange, ({ status, body }) => {
      if (body === undefined) log = ''
      else if (typeof body === 'string') send(status, body)
      else send(status, `${JSON.stringify(body)}\n`, 'application/json')
    }),
    push: ({ text }) => {
      log += text
    },
    end: () => log !== undefined && send(200, log),
  })
}

function readOnlyRejection(path: string): readonly [number, string] | undefined {
  return /^\/(pods|stats|metrics|healthz)\b/.test(path) ? undefined : [404, '404 page not found\n']
}

function adapt(exchange: ServerExchange<Http>, respond: ServerExchange<Kubelet>['respond']): ServerExchange<Kubelet> {
  const { request, peer, local } = exchange
  const ignore = (): void => undefined
  return {
    request: request as HttpRequest & KubeApiRequest,
    peer,
    local,
    closed: false,
    respond,
    push: ignore,
    end: ignore,
    onClose: (handler) => exchange.onClose(handler),
    onResponded: ignore,
    onUpload: ignore,
  }
}

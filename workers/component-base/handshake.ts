// The TLS handshake of the API server and kubelet protocols.

import { serverCertificateError } from '../lib/x509/verify.ts'
import type { KubeApi, KubeApiResponse } from '../protocols/kube-api.ts'
import type { Kubelet } from '../protocols/kubelet.ts'
import type { Host, ServerExchange, StreamHandlers } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'
import { klog } from './klog.ts'

type Exchange = Pick<ServerExchange<KubeApi>, 'request' | 'peer' | 'respond' | 'end'>

/** Server side. Ends the exchange and returns false if the client does not accept `certificate`. */
export function acceptHandshake(host: Host, exchange: Exchange, certificate: string | undefined): boolean {
  const { handshake } = exchange.request
  const error =
    certificate === undefined
      ? 'remote error: tls: internal error'
      : handshake && serverCertificateError(certificate, handshake, host.clock.unixMs())
  if (error === undefined) return true
  const cause =
    certificate === undefined
      ? 'no serving certificate available for the kubelet'
      : 'remote error: tls: bad certificate'
  klog(host, 'I', 'log.go:245', `http: TLS handshake error from ${exchange.peer.address}: ${cause}`)
  exchange.respond({ status: 0, headers: {}, body: error, certificate: certificate ?? '' })
  exchange.end()
  return false
}

/** Client side: throws a failed handshake as a NetworkError. */
export function checkHandshake(response: KubeApiResponse): KubeApiResponse {
  if (response.status === 0) throw new NetworkError('tls', String(response.body))
  return response
}

/** Client side: a failed handshake ends the stream with a NetworkError. */
export function withHandshake<P extends KubeApi | Kubelet>(handlers: StreamHandlers<P>): StreamHandlers<P> {
  let failure: NetworkError | undefined
  return {
    ...handlers,
    onResponse: (response) => {
      if (response.status === 0) failure = new NetworkError('tls', String(response.body))
      else handlers.onResponse?.(response)
    },
    onEnd: (error) => handlers.onEnd(failure ?? error),
  }
}

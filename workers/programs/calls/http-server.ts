import { readCertificate } from '../../lib/x509/certificate.ts'
import { keyPairError, serverCertificateError } from '../../lib/x509/verify.ts'
import { parseHeaders } from '../../os/tools/net/http-client.ts'
import type { Http, HttpRequest, HttpResponse } from '../../protocols/http.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import type { Guest } from '../guest.ts'
import { CallError, type NetworkCalls } from '../system-calls.ts'

const listenErrors: Readonly<Record<string, readonly [string, string]>> = {
  denied: ['EACCES', 'permission denied'],
  'no-address': ['EADDRNOTAVAIL', 'address not available'],
}

export function serverCalls(guest: Guest): Pick<NetworkCalls, 'listen' | 'respond'> {
  const { host } = guest
  const responders = new Map<number, (response: HttpResponse) => void>()
  // The program numbers its own handles upward.
  let lastRequest = 0
  const serve = (handle: number, certificate: string, exchange: ServerExchange<Http>): void => {
    const { method, path, headers, body, handshake } = exchange.request
    // The client waits, as when the kernel's backlog is full.
    if (guest.isFull) return
    if (certificate && !handshake) return exchange.end()
    const failure = handshakeFailure(host, exchange.request, certificate)
    if (failure) return exchange.respond(failure)
    const request = --lastRequest
    responders.set(request, (response) => exchange.respond(certificate ? { ...response, certificate } : response))
    guest.hasServed = true
    guest.open(request, () => responders.delete(request) && exchange.end())
    exchange.onClose(() => guest.emit(request, { type: 'done' }))
    guest.emit(handle, { type: 'request', request, method, path, headers, body, peer: exchange.peer.address })
  }
  return {
    listen: (handle, requested, address, certificate, key) => {
      guest.spend(1)
      const mismatch = certificate && keyPairError(certificate, key)
      if (mismatch) throw new CallError('ERR_OSSL_X509', mismatch)
      const port = requested || 32_768 + host.random.below(28_000)
      try {
        const listener = host.network.listen<Http>(
          'http',
          port,
          (exchange) => serve(handle, certificate, exchange),
          address,
        )
        guest.open(handle, () => listener.close())
        return port
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error
        throw new CallError(...(listenErrors[error.code] ?? (['EADDRINUSE', 'address already in use'] as const)))
      }
    },
    respond: (request, status, headers, body) => {
      const respond = responders.get(request)
      responders.delete(request)
      if (respond) guest.later(() => respond({ status, headers: parseHeaders(headers.split('\n')), body }))
    },
  }
}

/** A client that does not trust the server sends no request, so the program must not see one. */
function handshakeFailure(host: Host, { handshake }: HttpRequest, certificate: string): HttpResponse | undefined {
  if (!handshake) return undefined
  if (!certificate) return { status: 0, headers: {}, body: 'http: server gave HTTP response to HTTPS client' }
  const leaf = readCertificate(certificate)
  // Clients differ on a certificate from elsewhere or with only a common name, and check those themselves.
  if (!leaf?.isSigned || leaf.dnsNames.length + leaf.ipAddresses.length === 0) return undefined
  const body = serverCertificateError(certificate, handshake, host.clock.unixMs())
  return body ? { status: 0, headers: {}, body, certificate } : undefined
}

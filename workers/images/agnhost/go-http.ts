// What the servers and clients of agnhost take from Go's net/http and log.
import type { Flags } from '../../lib/flags/pflag.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import type { Http, HttpRequest, HttpResponse } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { plainPortResponse, textResponse } from '../serve.ts'

export type Call = {
  readonly request: HttpRequest
  /** Without the query. */
  readonly path: string
  readonly query: (name: string) => string
  readonly client: string
}

export const notFound: HttpResponse = textResponse('404 page not found\n', 404)

function queryOf(path: string): Call['query'] {
  return (name) => {
    const text = new RegExp(`[?&]${name}=([^&]*)`).exec(path)?.[1]?.replaceAll('+', ' ') ?? ''
    try {
      return decodeURIComponent(text)
    } catch {
      return text
    }
  }
}

/** With a certificate, it serves HTTPS. A handler that returns nothing never responds. Throws if the port is taken. */
export function listenAndServe(
  host: Host,
  port: number,
  handler: (call: Call) => HttpResponse | undefined | Promise<HttpResponse | undefined>,
  certificate?: string,
): void {
  host.network.listen<Http>('http', port, async (exchange) => {
    const { request } = exchange
    if (request.handshake && certificate === undefined) return exchange.respond(plainPortResponse)
    if (!request.handshake && certificate !== undefined)
      return exchange.respond(textResponse('Client sent an HTTP request to an HTTPS server.\n', 400))
    const path = request.path.replace(/\?.*/, '')
    const response = await handler({ request, path, query: queryOf(request.path), client: exchange.peer.address })
    if (response) exchange.respond({ ...response, certificate })
  })
}

/** Returns the certificate. Throws if it or its key cannot be read. */
export function readKeyPair({ fs }: Host, flags: Flags): string {
  const certificate = fs.readFile(flags.string('tls-cert-file'))
  fs.readFile(flags.string('tls-private-key-file'))
  return certificate
}

/** Like http.DetectContentType, for HTML and plain text. */
export function sniffedResponse(body: string): HttpResponse {
  const response = textResponse(body)
  if (!/^\s*<(!doctype html|html|head|body|script|title|table|div|h1|a|b|br|p)[ >]/i.test(body)) return response
  return { ...response, headers: { ...response.headers, 'content-type': 'text/html; charset=utf-8' } }
}

export async function resolve(host: Host, name: string): Promise<string> {
  const found = await lookUp(host, name)
  if (!found.found) throw new NetworkError('unreachable', `lookup ${name}: no such host`)
  return found.addresses[0] ?? ''
}

/** Resolves with the body, whatever the status. */
export async function httpGet(host: Host, name: string, port: number | string, path: string): Promise<string> {
  const request = { method: 'GET', path, headers: { host: `${name}:${port}` }, body: '' }
  const address = `${await resolve(host, name)}:${port}`
  return (await host.network.call<Http>('http', address, request, { timeoutMs: 5000 })).body
}

export function log(host: Host, line: string): void {
  host.stdio.stderr(`${host.clock.timestamp().slice(0, 19).replaceAll('-', '/').replace('T', ' ')} ${line}\n`)
}

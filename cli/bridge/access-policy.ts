// Keeps web pages away from the API, where a client without credentials is an administrator. Any page can send requests
// and open WebSockets to localhost, which the Origin check stops, or point its own DNS name at it, which the Host check stops.
import type { IncomingHttpHeaders } from 'node:http'
import { isIP } from 'node:net'
import { hostname } from 'node:os'
import type { ListenOptions } from '../../workers/sdk/api.ts'
import { invalid } from '../../workers/sdk/invalid-argument.ts'

export class AccessPolicy {
  readonly #hosts: ReadonlySet<string>
  readonly #origins: ReadonlySet<string>
  readonly #allowRemote: boolean

  /** Throws for a malformed host or origin, and for a remote address without `allowRemote`. */
  constructor({ address = '127.0.0.1', allowRemote = false, allowHosts = [], allowOrigins = [] }: ListenOptions = {}) {
    if (typeof allowRemote !== 'boolean') invalid('allowRemote', 'a boolean', allowRemote)
    for (const [name, list] of Object.entries({ allowHosts, allowOrigins }))
      if (!Array.isArray(list)) invalid(name, 'an array', list)
    if (!allowRemote && !isLoopback(address))
      throw new TypeError(
        `address "${address}" gives other machines administrator access without a password. Use --allow-remote (SDK: allowRemote) to accept that`,
      )
    const ownNames = allowRemote ? [address, hostname(), `${hostname()}.local`] : []
    const named = allowHosts.map(
      (host) => hostOf(host) ?? invalid('an allowed host', 'a name such as lab.example', host),
    )
    this.#hosts = new Set([...ownNames.map((name) => name.toLowerCase()), ...named])
    this.#origins = new Set(
      allowOrigins.map(
        (url) => originOf(url) ?? invalid('an allowed origin', 'a URL such as http://localhost:3000', url),
      ),
    )
    this.#allowRemote = allowRemote
  }

  /** Why the request is forbidden, or undefined if it is allowed. */
  denial({ host = '', origin, referer, 'sec-fetch-site': site }: IncomingHttpHeaders): string | undefined {
    if (!this.#allowsHost(hostOf(host) ?? ''))
      return `Host "${host}" is not allowed. Allow it with --allow-host (SDK: allowHosts)`
    // Images, frames and links send no Origin header.
    const isCrossOrigin = site === 'cross-site' || site === 'same-site'
    const source = origin ?? referer ?? (isCrossOrigin ? 'null' : undefined)
    if (source === undefined) return undefined
    const page = originOf(source)
    // Some WebSocket libraries name the server itself as their origin.
    if (page !== undefined && (this.#origins.has(page) || page === originOf(`http://${host}`))) return undefined
    return `Origin "${page ?? source}" is not allowed. Allow it with --allow-origin (SDK: allowOrigins)`
  }

  #allowsHost(host: string): boolean {
    // DNS rebinding needs a name, so an IP address is safe, including that of a port forward.
    return isLoopback(host) || this.#hosts.has(host) || (this.#allowRemote && isIP(host) !== 0)
  }
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'))
}

/** The name or address in `host[:port]`. */
function hostOf(text: string): string | undefined {
  if (isIP(text) === 6) return text.toLowerCase()
  const [, address, name] = /^(?:\[([\da-f:.]+)\]|([\w.-]+))(?::\d+)?$/i.exec(text) ?? []
  return (address ?? name?.replace(/\.$/, ''))?.toLowerCase()
}

function originOf(text: string): string | undefined {
  const url = URL.canParse(text) ? new URL(text) : undefined
  return url?.host && !url.host.includes('*') ? `${url.protocol}//${url.host}` : undefined
}

// Opens a server's port on the addresses of its configuration.
import { lookUp } from '../os/net/name-lookup.ts'
import type { Tcp } from '../protocols/http.ts'
import type { Host, Listener, Server } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'

/** `addresses` are IP addresses, host names or `*`. Without any, the server does not use the network. */
export type Endpoint = { readonly port: number; readonly addresses: readonly string[] }

const reasons: Readonly<Record<string, string>> = {
  denied: 'Permission denied',
  'no-address': 'Cannot assign requested address',
}

/** Returns the listeners, or strerror's text for the first failure. The network has no IPv6, so those addresses are left out. */
export async function bind(
  host: Host,
  { port, addresses }: Endpoint,
  server: Server<Tcp>,
): Promise<Listener[] | string> {
  const resolved = new Set<string | undefined>()
  for (const name of addresses.some(isWildcard) ? [] : addresses.filter((one) => !/[:/]/.test(one))) {
    const found = await lookUp(host, name)
    if (!found.found) return `Name or service not known: ${name}`
    resolved.add(found.addresses[0])
  }
  if (addresses.some(isWildcard)) resolved.add(undefined)
  try {
    return [...resolved].map((address) => host.network.listen<Tcp>('tcp', port, server, address))
  } catch (error) {
    if (error instanceof NetworkError) return reasons[error.code] ?? 'Address already in use'
    throw error
  }
}

function isWildcard(address: string): boolean {
  return address === '*' || address === '0.0.0.0' || address === '::'
}

/** Whether the client connected to a loopback address or a Unix socket. The pod's own address is neither. */
export function isLocalConnection({ local }: { readonly local: string }): boolean {
  return /^(127\.|localhost:|unix:)/.test(local)
}

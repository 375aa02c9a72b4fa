// Opens a server's port on the addresses of its configuration.
import { lookUp } from '../os/net/name-lookup.ts'
import type { Tcp } from '../protocols/http.ts'
import type { Host, Listener, Server } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'

/** `addresses` are IP addresses, host names or `*`. Without any, the server does not use the network. */
export type Endpoint = {
  readonly port: number
  readonly addresses: readonly string[]
  /** Addresses that are skipped if they are unavailable, provided that another one can be bound. */
  readonly optional?: readonly string[]
}

const reasons: Readonly<Record<string, string>> = {
  denied: 'Permission denied',
  'no-address': 'Cannot assign requested address',
}

/** Returns the listeners, or strerror's text for the first failure. The network has no IPv6, so those addresses are left out. */
export async function bind(
  host: Host,
  { port, addresses, optional = [] }: Endpoint,
  server: Server<Tcp>,
): Promise<Listener[] | string> {
  const listeners = new Map<string | undefined, Listener>()
  const open = (address?: string): string | undefined => {
    try {
      if (!listeners.has(address)) listeners.set(address, host.network.listen<Tcp>('tcp', port, server, address))
      return undefined
    } catch (error) {
      if (error instanceof NetworkError) return reasons[error.code] ?? 'Address already in use'
      throw error
    }
  }
  if (addresses.some(isWildcard)) return open() ?? [...listeners.values()]
  let skipped: string | undefined
  for (const name of addresses.filter((one) => !/[:/]/.test(one))) {
    const found = await lookUp(host, name)
    const failure = found.found ? open(found.addresses[0]) : `Name or service not known: ${name}`
    if (failure && !optional.includes(name)) return failure
    skipped ??= failure
  }
  return skipped && listeners.size === 0 ? skipped : [...listeners.values()]
}

function isWildcard(address: string): boolean {
  return /^(\*|0(\.0){0,3}|\[?0?::0?\]?)$/.test(address)
}

/** Whether the client connected to a loopback address or a Unix socket. The pod's own address is neither. */
export function isLocalConnection({ local }: { readonly local: string }): boolean {
  return /^(127\.|localhost:|unix:)/.test(local)
}

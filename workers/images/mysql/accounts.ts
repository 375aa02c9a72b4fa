// Which MySQL account a connection logs in to.
import type { Account, Client } from '../database/server.ts'

/** The user's account with the most specific host that matches. The image resolves no host names. */
export function accountFor(accounts: readonly Account[], user: string, client: Client): Account | undefined {
  const names = client.isLocal ? ['localhost', '127.0.0.1', '::1'] : [client.address]
  const specificity = ([, , host = '%']: Account): number => `${host.padEnd(255)}%`.search(/[%_]/)
  return accounts
    .filter(([name, , host = '%']) => name === user && names.some((one) => matchesHost(host, one)))
    .sort((a, b) => specificity(b) - specificity(a))[0]
}

/** A pattern as in LIKE, or a network with a mask or a prefix length. */
function matchesHost(pattern: string, address: string): boolean {
  const [network = '', mask] = pattern.split('/')
  if (mask === undefined) {
    const source = pattern
      .replace(/[^\w%]/g, '\\$&')
      .replace(/%+/g, '.*')
      .replaceAll('_', '.')
    return new RegExp(`^${source}$`).test(address)
  }
  const bitsOf = (text: string): number => text.split('.').reduce((bits, part) => (bits << 8) | Number(part), 0)
  const bits = mask.includes('.') ? bitsOf(mask) : -(2 ** (32 - Number(mask)))
  return (bitsOf(address) & bits) === bitsOf(network)
}

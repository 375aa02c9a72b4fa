/** A parsed `ip:port`. For a `unix:` path, `ip` is `unix`. */
export type Address = { readonly ip: string; readonly port: number }

const mostKnown = 10_000
const known = new Map<string, Address>()

/** Cached, because every request parses one of a few addresses, and fresh substrings would have to be hashed again. */
export function readAddress(text: string): Address {
  const kept = known.get(text)
  if (kept) return kept
  if (known.size > mostKnown) known.clear()
  const colon = text.startsWith('unix:') ? 'unix'.length : text.lastIndexOf(':')
  const ip = text.slice(0, colon)
  const isLoopback = ip === 'localhost' || ip === '0.0.0.0'
  const address = { ip: isLoopback ? '127.0.0.1' : ip, port: Number(text.slice(colon + 1)) }
  known.set(text, address)
  return address
}

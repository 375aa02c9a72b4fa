// Interns lists of hops. The history keeps one for each message, and steady traffic repeats a few paths thousands of times.
import { cacheByText } from '../cache-by-text.ts'
import type { Hop } from './packet.ts'

const maxListsPerAddress = 16
/** By the address of their last hop. */
const listsTo = cacheByText((): (readonly Hop[])[] => [], 1000)

/** An earlier list that equals `hops`, or else `hops` itself. */
export function sharedHops(hops: readonly Hop[]): readonly Hop[] {
  const lists = listsTo(hops.at(-1)?.values['address'] ?? '')
  for (const known of lists)
    if (known.length === hops.length && known.every((hop, at) => isSame(hop, hops[at] as Hop))) return known
  if (lists.push(hops) > maxListsPerAddress) lists.shift()
  return hops
}

function isSame(a: Hop, b: Hop): boolean {
  if (a.type !== b.type || a.machine !== b.machine) return false
  for (const key in a.values) if (a.values[key] !== b.values[key]) return false
  for (const key in b.values) if (!(key in a.values)) return false
  return true
}

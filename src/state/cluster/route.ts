import type { MessageView } from '../../../workers/contract/views.ts'

/** What a message has in common with others, as keys: thousands are sorted by them for every picture. */
export type Route = {
  /** The same for messages to and fro. */
  readonly wire: string
  /** The same for those in one direction. */
  readonly way: string
  /** The same for those of one shape among these. */
  readonly stream: string
}

const mostKnown = 5000
const known = new Map<string, Route>()

/** As a rule the very same texts for the same route, which are compared without being read. */
export function routeOf({ from, to, shape }: Pick<MessageView, 'from' | 'to' | 'shape'>): Route {
  const stream = `${from}>${to}>${shape}`
  const kept = known.get(stream)
  if (kept) return kept
  if (known.size > mostKnown) known.clear()
  const route = { wire: from < to ? `${from}-${to}` : `${to}-${from}`, way: `${from}>${to}`, stream }
  known.set(stream, route)
  return route
}

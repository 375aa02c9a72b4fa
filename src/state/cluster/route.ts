import type { MessageView } from '#workers/contract/views.ts'

/** Precomputed keys for grouping messages. Thousands of messages are grouped for each animation frame. */
export type Route = {
  /** Shared by all messages between two endpoints, in either direction. */
  readonly wire: string
  /** Shared by the messages in one direction. */
  readonly way: string
  /** Shared by the messages of one shape in one direction. */
  readonly stream: string
}

const maxKnown = 5000
const known = new Map<string, Route>()

/** Routes are cached, so equal keys are usually the same string instance and compare quickly. */
export function routeOf({ from, to, via, shape }: Pick<MessageView, 'from' | 'to' | 'via' | 'shape'>): Route {
  const way = via ? `${from}>${via}>${to}` : `${from}>${to}`
  const stream = `${way}>${shape}`
  const kept = known.get(stream)
  if (kept) return kept
  if (known.size > maxKnown) known.clear()
  const route = { wire: from < to ? `${from}-${to}` : `${to}-${from}`, way, stream }
  known.set(stream, route)
  return route
}

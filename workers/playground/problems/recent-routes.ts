// The connections of the last minute, grouped by client and target. They are the evidence for faults that no object
// shows.
import type { Hop } from '../../simulation/net/packet.ts'
import type { End } from '../../simulation/trace.ts'
import type { ViewContext } from '../views/view-context.ts'

export type Attempt = {
  readonly atMs: number
  readonly request: unknown
  /** Undefined if the connection failed. */
  readonly response: unknown
  /** Where its first packet stopped. */
  readonly failure: Hop | undefined
}

export type Route = {
  readonly protocol: string
  readonly client: End
  /** The `ip:port` that the client asked for. */
  readonly target: string
  /** The `ip:port` after address translation. */
  readonly server: string
  /** Newest first. Those without an outcome yet are left out. */
  readonly attempts: Attempt[]
}

type Exchange = { hops: Hop[]; response?: unknown; hasFailed: boolean; request?: Request }
type Request = {
  readonly atMs: number
  readonly protocol: string
  readonly from: End
  readonly to: End
  readonly payload: unknown
}

const windowMs = 60_000
/** In a busy cluster the window is shorter, which bounds the cost of a query. */
const maxRecords = 8000
const passingHops: ReadonlySet<Hop['type']> = new Set([
  'rule',
  'dnat',
  'snat',
  'route',
  'tunnel',
  'bridge',
  'policy-allow',
])

export function recentRoutes(context: ViewContext): Route[] {
  const routes = new Map<string, Route>()
  for (const { request, hops, response, hasFailed } of recentExchanges(context)) {
    if (!request || (response === undefined && !hasFailed)) continue
    const { atMs, protocol, from, to, payload } = request
    // The hops are newest first.
    const target = hops.findLast(({ type }) => type === 'dnat')?.values['from'] ?? to.address
    const server = hops.find(({ type }) => type === 'dnat')?.values['to'] ?? to.address
    const key = `${protocol} ${from.machine} ${from.program} ${from.address} ${target} ${server}`
    const route = routes.get(key) ?? { protocol, client: from, target, server, attempts: [] }
    routes.set(key, route)
    const failure = response === undefined ? hops.find(({ type }) => !passingHops.has(type)) : undefined
    route.attempts.push({ atMs, request: payload, response, failure })
  }
  return [...routes.values()]
}

/** Newest first. A packet that crosses several machines has a request record for each. */
function recentExchanges(context: ViewContext): Iterable<Exchange> {
  const exchanges = new Map<number, Exchange>()
  const lost = new Map<number, readonly Hop[]>()
  let count = 0
  for (const record of context.recent(windowMs)) {
    if (++count > maxRecords) break
    if (record.type === 'lost') lost.set(record.message, record.hops ?? [])
    if (record.type !== 'message' || record.part === 'event' || record.from.address === '') continue
    const { part, protocol, from, to, payload, atMs } = record
    if (to.address.startsWith('unix:') || from.address.startsWith('unix:')) continue
    const exchange = exchanges.get(record.exchange) ?? { hops: [], hasFailed: false }
    exchanges.set(record.exchange, exchange)
    const lostHops = lost.get(record.id)
    if (lostHops ?? record.hops) exchange.hops.push(...[...(record.hops ?? []), ...(lostHops ?? [])].reverse())
    // A client that gives up ends the exchange without a response.
    if (part === 'refused' || part === 'end' || part === 'reset' || (part === 'request' && lostHops))
      exchange.hasFailed = true
    if (part === 'response') exchange.response = payload ?? null
    if (part === 'request') exchange.request = { atMs, protocol, from, to, payload }
  }
  return exchanges.values()
}

/** The HTTP status of an attempt, or 0. */
export function statusOf({ response }: Attempt): number {
  return (response as { readonly status?: number } | null | undefined)?.status ?? 0
}

export function hasFailed(attempt: Attempt): boolean {
  return attempt.response === undefined || statusOf(attempt) >= 500
}

/** The attempts since the last one that succeeded, newest first. */
export function latestFailures({ attempts }: Route): readonly Attempt[] {
  const success = attempts.findIndex((attempt) => !hasFailed(attempt))
  return success < 0 ? attempts : attempts.slice(0, success)
}

export function splitAddress(address: string): { readonly ip: string; readonly port: number } {
  const [ip = '', port = '0'] = address.split(':')
  return { ip, port: Number(port) }
}

/** Whether an application keeps failing, as opposed to a person who tries something once. */
export function isRepeated(failures: readonly Attempt[]): boolean {
  return failures.length >= 3 && (failures[0]?.atMs ?? 0) - (failures.at(-1)?.atMs ?? 0) >= 3000
}

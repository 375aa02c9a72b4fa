// Deduplicates, aggregates and rate-limits Events before they are sent. Like EventCorrelator in
// client-go/tools/record/events_cache.go.
import { inOnePiece } from '../apimachinery/in-one-piece.ts'
import type { Host } from '../simulation/host.ts'

/** The fields by which events are correlated. `object` identifies the involved object. */
export type Correlated = {
  readonly object: string
  readonly type: string
  readonly reason: string
  readonly message: string
  /** Events count as duplicates only if they refer to the same part of the object. */
  readonly fieldPath: string
  /** The name to store the event under, unless it is a duplicate. */
  readonly name: string
  /** When the event occurred. */
  readonly timestamp: string
}

/** How to store an event. A `count` above 1 means that the existing Event is patched. */
export type Verdict = {
  readonly name: string
  readonly message: string
  readonly count: number
  readonly firstTimestamp: string
  /** The event aggregates similar ones. Upstream omits the reporting component from such events. */
  readonly isCombined: boolean
  /** Must be called if the existing Event was gone, and was created again under another name. */
  renamed(name: string): void
}

type Logged = { name: string; readonly firstTimestamp: string; count: number }
/** All events with the same object, type and reason. Most have one message, so `others` is allocated on demand. */
type Similar = {
  readonly message: string
  readonly fieldPath: string
  logged: Logged
  lastMs: number
  others: Map<string, Logged> | undefined
  /** Recent distinct messages. From the tenth on, further events are aggregated into one. */
  distinct: Set<string> | undefined
  combined: Logged | undefined
}

const maxSimilar = 10
const similarForMs = 600_000
const spamBurst = 25
const spamQps = 1 / 300
const cacheSize = 4096

export class EventCorrelator {
  readonly #host: Host
  readonly #similar = new Map<string, Similar>()
  readonly #budgets = new Map<string, { tokens: number; atMs: number }>()

  constructor(host: Host) {
    this.#host = host
  }

  /** Returns undefined if the spam filter drops the event. */
  correlate(event: Correlated): Verdict | undefined {
    const { message, logged, isCombined = false } = this.#log(event)
    if (!this.#mayPass(inOnePiece(event.object, '\n', event.type))) return undefined
    return {
      name: logged.name,
      message,
      count: logged.count,
      firstTimestamp: logged.firstTimestamp,
      isCombined,
      renamed: (name) => {
        logged.name = name
      },
    }
  }

  /** Counts duplicates, and aggregates from the tenth distinct message on. Like EventAggregate and eventObserve. */
  #log({ object, type, reason, message, fieldPath, name, timestamp }: Correlated): {
    message: string
    logged: Logged
    isCombined?: boolean
  } {
    const key = inOnePiece(object, '\n', type, '\n', reason)
    const nowMs = this.#host.clock.nowMs()
    const fresh = (): Logged => ({ name, firstTimestamp: timestamp, count: 1 })
    const known = this.#similar.get(key)
    if (!known) {
      const logged = fresh()
      const none = { others: undefined, distinct: undefined, combined: undefined }
      remember(this.#similar, key, { message, fieldPath, logged, lastMs: nowMs, ...none })
      return { message, logged }
    }
    remember(this.#similar, key, known)
    const isRecent = nowMs - known.lastMs <= similarForMs
    known.lastMs = nowMs
    if (message !== known.message || known.distinct) {
      known.distinct = isRecent ? (known.distinct ?? new Set([known.message])) : new Set()
      known.distinct.add(message)
      if (known.distinct.size >= maxSimilar) {
        const [oldest = ''] = known.distinct
        known.distinct.delete(oldest)
        known.combined = again(known.combined) ?? fresh()
        return { message: `(combined from similar events): ${message}`, logged: known.combined, isCombined: true }
      }
    }
    if (message === known.message && fieldPath === known.fieldPath)
      return { message, logged: again(known.logged) ?? known.logged }
    known.others ??= new Map()
    const text = `${fieldPath}\n${message}`
    const logged = again(known.others.get(text)) ?? fresh()
    remember(known.others, text, logged)
    return { message, logged }
  }

  /** The spam filter: a token bucket per object and event type, with a burst of 25 and one token every five minutes. */
  #mayPass(object: string): boolean {
    const nowMs = this.#host.clock.nowMs()
    const budget = this.#budgets.get(object) ?? { tokens: spamBurst, atMs: nowMs }
    budget.tokens = Math.min(spamBurst, budget.tokens + ((nowMs - budget.atMs) / 1000) * spamQps)
    budget.atMs = nowMs
    remember(this.#budgets, object, budget)
    if (budget.tokens < 1) return false
    budget.tokens -= 1
    return true
  }
}

function again(logged: Logged | undefined): Logged | undefined {
  if (logged) logged.count++
  return logged
}

/** Inserts or refreshes an entry of an LRU cache. */
function remember<T>(cache: Map<string, T>, key: string, value: T): void {
  cache.delete(key)
  cache.set(key, value)
  if (cache.size <= cacheSize) return
  for (const oldest of cache.keys()) {
    cache.delete(oldest)
    return
  }
}

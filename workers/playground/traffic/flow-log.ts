// The requests sent to one target. Entries are only appended and completed, so any past moment can be read back.
import type { TrafficFault } from '../../contract/fault.ts'
import type { FailureCause, TrafficModel, TrafficRequest, TrafficTotals } from '../../contract/traffic.ts'

export type LoggedRequest = { -readonly [K in keyof TrafficRequest]: TrafficRequest[K] }
type Totals = { succeeded: number; failed: number; causes: Partial<Record<FailureCause, number>> }

/** Older requests still count in the totals. */
const maxRequests = 50_000
const windowMs = 60_000
const maxRecent = 120

export const noTotals: TrafficTotals = { succeeded: 0, failed: 0, causes: {} }

export class FlowLog {
  readonly startedAtMs: number
  readonly #settings: { readonly atMs: number; readonly fault: TrafficFault }[]
  /** A change of the Service's type moves the client into or out of the cluster. */
  readonly #origins: { readonly atMs: number; readonly isInside: boolean }[] = []
  #requests: LoggedRequest[] = []
  /** Including requests that have left the log, or that were sent before a checkpoint. */
  readonly #totals: Totals
  #sent: number

  constructor(atMs: number, fault: TrafficFault, earlier: TrafficTotals) {
    this.startedAtMs = atMs
    this.#settings = [{ atMs, fault }]
    this.#totals = { ...earlier, causes: { ...earlier.causes } }
    this.#sent = earlier.succeeded + earlier.failed
  }

  /** The settings now. */
  get fault(): TrafficFault {
    return this.settingsAt(Number.POSITIVE_INFINITY)
  }

  get succeeded(): number {
    return this.#totals.succeeded
  }

  get failed(): number {
    return this.#totals.failed
  }

  get inFlight(): number {
    return this.#sent - this.#totals.succeeded - this.#totals.failed
  }

  isRunningAt(atMs: number): boolean {
    return this.settingsAt(atMs).perSecond > 0
  }

  isInsideAt(atMs: number): boolean {
    return this.#origins.findLast((origin) => origin.atMs <= atMs)?.isInside ?? false
  }

  sendFrom(atMs: number, isInside: boolean): void {
    if (this.isInsideAt(atMs) !== isInside) this.#origins.push({ atMs, isInside })
  }

  change(atMs: number, fault: TrafficFault): void {
    this.#settings.push({ atMs, fault })
  }

  add(sentAtMs: number, url?: string, service?: string): LoggedRequest {
    if (this.#requests.length >= maxRequests) this.#requests = this.#requests.slice(maxRequests / 10)
    const request = { id: ++this.#sent, sentAtMs, ...(url !== undefined && { url }), ...(service && { service }) }
    this.#requests.push(request)
    return request
  }

  finish(request: LoggedRequest, doneAtMs: number, failure: TrafficRequest['failure']): void {
    request.doneAtMs = doneAtMs
    if (failure) request.failure = failure
    count(this.#totals, request, 1)
  }

  /** Of the requests that had finished by `atMs`. */
  totalsAt(atMs: number): TrafficTotals {
    const totals = { ...this.#totals, causes: { ...this.#totals.causes } }
    // No request lasts as long as the window.
    for (const request of this.sentBetween(atMs - windowMs, Number.POSITIVE_INFINITY))
      if ((request.doneAtMs ?? 0) > atMs) count(totals, request, -1)
    return totals
  }

  /** The median and the 99th percentile of the successful requests in the log. */
  latencies(): { readonly median: number; readonly p99: number } {
    const sorted = sortedLatencies(this.#requests)
    return { median: percentile(sorted, 0.5), p99: percentile(sorted, 0.99) }
  }

  modelAt(atMs: number, sinceMs?: number): TrafficModel {
    const { type: _, target, perSecond, ...settings } = this.settingsAt(atMs)
    const asOf = ({ id, sentAtMs, url, service, pod, ...end }: LoggedRequest): TrafficRequest => ({
      id,
      sentAtMs,
      ...(url !== undefined && { url }),
      ...(service && { service }),
      ...(pod && { pod }),
      ...((end.doneAtMs ?? 0) <= atMs && end),
    })
    const end = this.#requests.findLastIndex(({ sentAtMs }) => sentAtMs <= atMs) + 1
    const recent = this.#requests
      .slice(Math.max(0, end - maxRecent), end)
      .filter(({ sentAtMs }) => sentAtMs > atMs - windowMs)
    const totals = sinceMs === undefined ? this.totalsAt(atMs) : this.totalsBetween(sinceMs, atMs)
    const lastFailure =
      totals.failed > 0 && this.#requests.findLast(({ failure, doneAtMs = 0 }) => failure && doneAtMs <= atMs)
    return {
      ...totals,
      target,
      perSecond,
      settings,
      recent: recent.map(asOf),
      ...(lastFailure && { lastFailure }),
    }
  }

  /** Of the requests in the log that were sent and had finished in that span. */
  totalsBetween(fromMs: number, untilMs: number): TrafficTotals {
    const totals = { ...noTotals, causes: {} }
    for (const request of this.sentBetween(fromMs, untilMs))
      if (request.doneAtMs !== undefined && request.doneAtMs <= untilMs) count(totals, request, 1)
    return totals
  }

  /** When each failed request in the log was sent, from `fromMs` on. */
  failureTimes(fromMs: number): readonly number[] {
    return this.sentBetween(fromMs, Number.POSITIVE_INFINITY).flatMap((one) => (one.failure ? one.sentAtMs : []))
  }

  /** When the first request that was sent from `fromMs` on failed, or Infinity. */
  firstFailureMs(fromMs: number): number {
    return this.sentBetween(fromMs, Number.POSITIVE_INFINITY).reduce(
      (firstMs, { failure, doneAtMs = firstMs }) => (failure ? Math.min(firstMs, doneAtMs) : firstMs),
      Number.POSITIVE_INFINITY,
    )
  }

  settingsAt(atMs: number): TrafficFault {
    return (this.#settings.findLast((one) => one.atMs <= atMs) ?? this.#settings[0])?.fault as TrafficFault
  }

  sentBetween(fromMs: number, untilMs: number): readonly LoggedRequest[] {
    const end = this.#requests.findLastIndex(({ sentAtMs }) => sentAtMs <= untilMs) + 1
    return this.#requests.slice(this.#requests.findLastIndex(({ sentAtMs }) => sentAtMs < fromMs) + 1, end)
  }
}

function count(totals: Totals, { failure }: TrafficRequest, by: 1 | -1): void {
  if (!failure) {
    totals.succeeded += by
    return
  }
  totals.failed += by
  totals.causes[failure.cause] = (totals.causes[failure.cause] ?? 0) + by
  if (totals.causes[failure.cause] === 0) delete totals.causes[failure.cause]
}

function sortedLatencies(requests: readonly TrafficRequest[]): readonly number[] {
  return requests
    .flatMap(({ sentAtMs, doneAtMs, failure }) => (doneAtMs === undefined || failure ? [] : [doneAtMs - sentAtMs]))
    .sort((a, b) => a - b)
}

function percentile(sorted: readonly number[], fraction: number): number {
  return sorted[Math.floor(sorted.length * fraction)] ?? 0
}

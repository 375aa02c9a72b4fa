// Records events.k8s.io Events, as kube-scheduler does: with a microsecond eventTime, an action, and a series for
// duplicates. Like client-go/tools/events.
import { interned } from '../apimachinery/interned.ts'
import type { ObjectReference } from '../apis/core/types.ts'
import { newerEvents } from '../apis/resources.ts'
import type { Host } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'
import { EventNames } from './event-names.ts'
import { type Regarding, referenceTo } from './event-recorder.ts'
import { ApiError, isApiError, type RestClient } from './rest-client.ts'

type Series = { readonly count: number; readonly lastObservedTime: string }
type Known = { readonly draft: Draft; readonly eventMs: number; lastMs: number; series: Series | undefined }
type Draft = {
  readonly name: string
  readonly namespace: string
  readonly involvedObject: ObjectReference
  readonly related: ObjectReference | undefined
  readonly type: string
  readonly reason: string
  readonly action: string
  readonly note: string
  readonly eventTime: string
}

const finishMs = 6 * 60_000
const refreshMs = 30 * 60_000
const maxTries = 12
const retryMs = 10_000
const noSource = {}

export class EventSeriesRecorder {
  readonly #host: Host
  readonly #client: RestClient
  readonly #controller: string
  readonly #instance: string
  readonly #names: EventNames
  readonly #known = new Map<string, Known>()
  /** Avoids building the key for a pod that repeatedly fails to schedule. */
  #lastRepeated = new WeakMap<Regarding, Known>()

  /** For example, `controller` is `default-scheduler` and `instance` is `default-scheduler-control-plane`. */
  constructor(host: Host, client: RestClient, controller: string, instance: string) {
    this.#host = host
    this.#client = client
    this.#controller = controller
    this.#instance = instance
    this.#names = new EventNames(host)
    host.clock.every(finishMs, () => this.#finishSeries())
    host.clock.every(refreshMs, () => this.#refreshSeries())
  }

  event(
    regarding: Regarding,
    related: Regarding | undefined,
    type: 'Normal' | 'Warning',
    reason: string,
    action: string,
    note: string,
  ): void {
    const last = related ? undefined : this.#lastRepeated.get(regarding)
    if (last?.draft.reason === reason && last.draft.action === action && last.draft.type === type)
      return this.#repeat(last)
    const involvedObject = referenceTo(regarding)
    const relatedTo = related ? referenceTo(related) : undefined
    const { kind, namespace, name, uid, resourceVersion } = involvedObject
    const key = [type, action, reason, kind, namespace, name, uid, resourceVersion, relatedTo?.uid].join('\n')
    const known = this.#known.get(key)
    if (known) {
      if (!related) this.#lastRepeated.set(regarding, known)
      return this.#repeat(known)
    }
    const nowMs = this.#host.clock.nowMs()
    const eventTime = this.#host.clock.microTimestamp()
    const draft: Draft = {
      name: this.#names.next(name ?? ''),
      namespace: namespace || 'default',
      involvedObject,
      related: relatedTo,
      type,
      reason,
      action,
      note: interned(note),
      eventTime,
    }
    const fresh: Known = { draft, eventMs: nowMs, lastMs: nowMs, series: undefined }
    this.#known.set(key, fresh)
    this.#record(fresh)
  }

  /** The first duplicate starts a series and is sent at once. Later ones are counted, and sent periodically. */
  #repeat(known: Known): void {
    const { clock } = this.#host
    const isFirstRepeat = known.series === undefined
    known.series = { count: (known.series?.count ?? 1) + 1, lastObservedTime: clock.microTimestamp() }
    known.lastMs = clock.nowMs()
    if (isFirstRepeat) this.#record(known)
  }

  #record({ draft, series }: Known): void {
    this.#host.spawn(async () => {
      for (let tries = 0; tries < maxTries; tries++) {
        if (await this.#send(draft, series)) return
        await this.#host.clock.sleep(retryMs)
      }
    })
  }

  async #send(draft: Draft, series: Series | undefined): Promise<boolean> {
    try {
      if (series)
        try {
          await this.#client.patch(newerEvents, draft.namespace, draft.name, 'strategic-merge', { series })
          return true
        } catch (error) {
          if (!isApiError(error, 'NotFound')) throw error
        }
      await this.#client.create(newerEvents, draft.namespace, this.#eventObject(draft, series))
      return true
    } catch (error) {
      if (error instanceof NetworkError) return false
      if (error instanceof ApiError) return true
      throw error
    }
  }

  #eventObject(draft: Draft, series: Series | undefined): unknown {
    const { name, namespace, involvedObject, related, type, reason, action, note, eventTime } = draft
    return {
      kind: 'Event',
      apiVersion: 'events.k8s.io/v1',
      metadata: { name, namespace },
      eventTime,
      ...(series ? { series } : {}),
      reportingController: this.#controller,
      reportingInstance: this.#instance,
      action,
      reason,
      regarding: involvedObject,
      ...(related ? { related } : {}),
      note,
      type,
      deprecatedSource: noSource,
      deprecatedFirstTimestamp: null,
      deprecatedLastTimestamp: null,
    }
  }

  /** Evicts events that have not recurred for six minutes, and sends the final count of a series. Like finishSeries. */
  #finishSeries(): void {
    this.#lastRepeated = new WeakMap()
    const endedMs = this.#host.clock.nowMs() - finishMs
    for (const [key, known] of this.#known) {
      if (known.lastMs >= endedMs) continue
      if (known.series) this.#record(known)
      this.#known.delete(key)
    }
  }

  #refreshSeries(): void {
    for (const known of this.#known.values()) if (known.series) this.#record(known)
  }
}

// Keeps a kind's watch cache in sync with etcd: it lists, and then watches from the next revision. A broken watch
// resumes after the last revision seen, so no event is missed. If that revision has been compacted, it relists. Like
// the cacher's reflector.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { Etcd, EtcdWatchResponse } from '#workers/protocols/etcd.ts'
import type { ClientStream, Host } from '#workers/simulation/host.ts'
import type { EtcdClient } from './etcd-client.ts'
import type { Storage } from './storage.ts'
import { withResourceVersion } from './watch-cache.ts'

const retryMs = 1_000

export class Reflector {
  readonly #host: Host
  readonly #etcd: EtcdClient
  readonly #storage: Storage
  readonly #onReady: () => void
  readonly #prefix: string
  readonly #end: string
  #watch: ClientStream<Etcd> | undefined
  #ready = false
  #stopped = false

  /** `onReady` is called once, when the cache holds its first list. */
  constructor(host: Host, etcd: EtcdClient, storage: Storage, onReady: () => void) {
    this.#host = host
    this.#etcd = etcd
    this.#storage = storage
    this.#onReady = onReady
    this.#prefix = storage.pathOf('')
    this.#end = `${this.#prefix.slice(0, -1)}0`
  }

  /** Stops updating the cache, empties it, and ends all its watches. */
  stop(): void {
    this.#stopped = true
    this.#watch?.close()
    const { cache } = this.#storage
    cache.replace([], cache.resourceVersion)
  }

  /** Lists again, because values may now decode differently. */
  relist(): void {
    if (!this.#watch) return
    this.#watch.close()
    this.#watch = undefined
    this.start()
  }

  start(): void {
    if (this.#stopped) return
    const retry = () => this.#host.clock.after(retryMs, () => this.start())
    const askedAtMs = this.#host.clock.nowMs()
    this.#etcd.call(
      { type: 'range', key: this.#prefix, rangeEnd: this.#end },
      ({ header, result }) => {
        if (this.#stopped) return
        if (result.type === 'error') return retry()
        this.#storage.forgetEncodings()
        const objects = result.kvs.flatMap((kv): [string, KubeObject][] => {
          const object = this.#storage.decode(this.#keyOf(kv.key), kv.value)
          return object ? [[this.#keyOf(kv.key), withResourceVersion(object, kv.modRevision)]] : []
        })
        this.#storage.replace(objects, header.revision, askedAtMs)
        this.#follow(header.revision + 1)
        if (!this.#ready) this.#onReady()
        this.#ready = true
      },
      retry,
    )
  }

  /** Requests a progress notification from etcd, which advances the cache's resourceVersion. */
  requestProgress(): void {
    this.#watch?.upload({ type: 'progress-request' })
  }

  #follow(startRevision: number): void {
    const request = {
      key: this.#prefix,
      rangeEnd: this.#end,
      startRevision,
      prevKv: true,
      progressNotify: true,
      requireLeader: true,
    }
    let over = false
    this.#watch = this.#etcd.watch(
      { type: 'watch', ...request },
      (response) => {
        over ||= response.canceled !== undefined
        this.#takeIn(response)
      },
      () => {
        this.#watch = undefined
        if (this.#stopped) return
        if (over) this.start()
        else this.#host.clock.after(retryMs, () => this.#follow(this.#storage.cache.resourceVersion + 1))
      },
    )
  }

  #takeIn({ header, events, canceled }: EtcdWatchResponse): void {
    if (canceled || this.#stopped) return
    for (const { type, kv } of events) this.#storage.applyEvent(this.#keyOf(kv.key), kv, type === 'DELETE')
    if (events.length === 0) this.#storage.cache.progress(header.revision)
  }

  #keyOf(path: string): string {
    return path.slice(this.#prefix.length)
  }
}

// Shares informers within a program: there is one informer for each resource, namespace and pair of selectors. Like
// client-go/informers.
import type { KubeObject } from '../apimachinery/object.ts'
import type { Resource } from '../apimachinery/resource.ts'
import type { Host } from '../simulation/host.ts'
import { Informer, type InformerOptions } from './informer.ts'
import type { RestClient } from './rest-client.ts'

/**
 * How long informers retry without backoff after a checkpoint is restored. The API server restarts then too, and
 * backing off would leave caches empty when the run opens.
 */
const resumeMs = 4000

export class InformerFactory {
  readonly #host: Host
  readonly #client: RestClient
  readonly #informers = new Map<string, Informer>()
  /** Cache contents from a checkpoint that was taken while no API server was reachable. */
  readonly #cached: Map<string, readonly KubeObject[] | false>
  readonly #retriesQuicklyUntilMs: number

  constructor(host: Host, client: RestClient) {
    this.#host = host
    this.#client = client
    this.#cached = new Map(
      host.resume('informers', (isOffline) => {
        const informers = [...this.#informers]
        if (!isOffline && !informers.some(([, { isStale }]) => isStale)) return undefined
        return informers.map(([key, informer]) => [key, informer.hasSynced && informer.list()] as const)
      }),
    )
    this.#retriesQuicklyUntilMs = host.resume('resumed', () => undefined) ? host.clock.nowMs() + resumeMs : 0
  }

  /** Returns the shared informer for a resource. Calls that differ only in their indexers get the same one. */
  informer<T extends KubeObject>(resource: Resource, options: InformerOptions<T> = {}): Informer<T> {
    const { namespace = '', fieldSelector = '', labelSelector = '', indexers } = options
    const key = [resource.group, resource.version, resource.plural, namespace, fieldSelector, labelSelector].join('|')
    const known = this.#informers.get(key) as Informer<T> | undefined
    if (known) {
      if (indexers) known.addIndexers(indexers)
      return known
    }
    const informer = new Informer<T>(this.#host, this.#client, resource, options)
    this.#informers.set(key, informer as unknown as Informer)
    return informer
  }

  /** Stops and removes the informers of a resource that is no longer served. */
  forget(resource: Resource): void {
    const prefix = `${[resource.group, resource.version, resource.plural].join('|')}|`
    for (const [key, informer] of this.#informers) {
      if (!key.startsWith(prefix)) continue
      informer.stop()
      this.#informers.delete(key)
    }
  }

  /** Starts all informers that are not running yet. */
  start(): void {
    for (const [key, informer] of this.#informers) informer.start(this.#cached.get(key), this.#retriesQuicklyUntilMs)
  }

  /** Resolves when all informers requested so far have synced. */
  async waitForSync(): Promise<void> {
    for (const informer of this.#informers.values()) {
      if (informer.hasSynced) continue
      const synced = this.#host.signal()
      informer.whenSynced(() => synced.notify())
      await synced.wait()
    }
  }
}

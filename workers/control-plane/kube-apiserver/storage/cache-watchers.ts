// The watchers of one kind, indexed so that an event goes only to those that it may match: by the value of the kind's
// watchIndex, by name or by namespace. Watchers without such a filter receive every event.
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { WatchEvent } from '#workers/protocols/kube-api.ts'

/** A change of one object. For a deletion, `object` is its last state with the deletion's resourceVersion. */
export type CacheEvent = {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly object: KubeObject
  readonly previous: KubeObject | undefined
  readonly resourceVersion: number
  readonly atMs: number
  /** The value of the kind's watchIndex after the change, and in `previousIndexValue` before it. */
  readonly indexValue: string | undefined
  readonly previousIndexValue: string | undefined
  /** The watch event, shared by all watchers that need no filtering or conversion. */
  readonly wire: WatchEvent<KubeObject>
}

export type CacheWatcher = {
  /** '' for all namespaces. */
  readonly namespace: string
  /** Only objects with this value of the kind's watchIndex. */
  readonly indexValue: string | undefined
  /** Only the object of this name. */
  readonly name: string | undefined
  onEvent(event: CacheEvent): void
  /** The cache was replaced and events may have been missed, so the client must relist. */
  onReset(): void
}

type Filed = Map<string, Set<CacheWatcher>>

export class CacheWatchers {
  readonly #ofEverything = new Set<CacheWatcher>()
  readonly #byNamespace: Filed = new Map()
  readonly #byName: Filed = new Map()
  readonly #byIndexValue: Filed = new Map()

  /** Returns a function that removes the watcher. */
  add(watcher: CacheWatcher): () => void {
    const { namespace, name, indexValue } = watcher
    if (indexValue !== undefined) return file(this.#byIndexValue, indexValue, watcher)
    if (name !== undefined) return file(this.#byName, name, watcher)
    if (namespace !== '') return file(this.#byNamespace, namespace, watcher)
    this.#ofEverything.add(watcher)
    return () => this.#ofEverything.delete(watcher)
  }

  all(): CacheWatcher[] {
    const filed = [this.#byNamespace, this.#byName, this.#byIndexValue].flatMap((file) => [...file.values()])
    return [...this.#ofEverything, ...filed.flatMap((watchers) => [...watchers])]
  }

  dispatch(event: CacheEvent): void {
    for (const watcher of this.#ofEverything) watcher.onEvent(event)
    const { namespace, name } = event.object.metadata
    if (namespace) dispatchToIndex(this.#byNamespace, namespace, event)
    dispatchToIndex(this.#byName, name, event)
    const { indexValue, previousIndexValue } = event
    if (indexValue !== undefined) dispatchToIndex(this.#byIndexValue, indexValue, event)
    if (previousIndexValue !== undefined && previousIndexValue !== indexValue)
      dispatchToIndex(this.#byIndexValue, previousIndexValue, event)
  }
}

function file(filed: Filed, value: string, watcher: CacheWatcher): () => void {
  const watchers = filed.get(value) ?? new Set()
  filed.set(value, watchers)
  watchers.add(watcher)
  return () => {
    watchers.delete(watcher)
    if (watchers.size === 0 && filed.get(value) === watchers) filed.delete(value)
  }
}

function dispatchToIndex(filed: Filed, value: string, event: CacheEvent): void {
  if (filed.size === 0) return
  const watchers = filed.get(value)
  if (watchers) for (const watcher of watchers) watcher.onEvent(event)
}

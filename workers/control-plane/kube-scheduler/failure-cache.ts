// Shares a failed scheduling attempt between equivalent pods while no node changes. Each deleted pod requeues every pod
// that lacks resources, and hundreds of replicas would otherwise check all nodes again with the same result.
import type { NodeFilter } from './framework.ts'
import type { NodeCache } from './node-cache.ts'
import type { Nominator } from './nominator.ts'
import type { PodInfo } from './pod-info.ts'

type State = { readonly cache: NodeCache; readonly nominator: Nominator; readonly nextStartNode: number }

const maxEntries = 64

export class FailureCache<Outcome> {
  readonly #state: State
  readonly #outcomes = new Map<string, Outcome>()
  /** Replicas arrive consecutively, and a new key string would have to be hashed again. */
  #lastKey: { readonly parts: readonly unknown[]; readonly key: string } = { parts: [], key: '' }
  #position = -1
  #listVersion = -1
  #startNode = -1

  constructor(state: State) {
    this.#state = state
  }

  get(pod: PodInfo, filters: readonly NodeFilter[]): Outcome | undefined {
    if (this.#outcomes.size === 0 || !this.#isCurrent()) return undefined
    const key = this.#keyOf(pod, filters)
    return key === undefined ? undefined : this.#outcomes.get(key)
  }

  set(pod: PodInfo, filters: readonly NodeFilter[], outcome: Outcome): void {
    this.#isCurrent()
    const key = this.#keyOf(pod, filters)
    if (key !== undefined && this.#outcomes.size < maxEntries) this.#outcomes.set(key, outcome)
  }

  /** Whether the outcome still describes the nodes. */
  has(outcome: Outcome): boolean {
    return this.#isCurrent() && this.#state.nominator.isEmpty && [...this.#outcomes.values()].includes(outcome)
  }

  /** Clears the cache if it is out of date. */
  #isCurrent(): boolean {
    const { cache, nextStartNode } = this.#state
    const { changes, listVersion } = cache
    if (changes.position === this.#position && listVersion === this.#listVersion && nextStartNode === this.#startNode)
      return true
    this.#position = changes.position
    this.#listVersion = listVersion
    this.#startNode = nextStartNode
    this.#outcomes.clear()
    return false
  }

  /** Undefined if the result depends on more than each node's own state. */
  #keyOf({ pod, priority }: PodInfo, filters: readonly NodeFilter[]): string | undefined {
    if (!this.#state.nominator.isEmpty || pod.status?.nominatedNodeName || pod.spec.resourceClaims) return undefined
    if (filters.some(({ question, nodeNames }) => question === undefined || nodeNames)) return undefined
    const parts = [priority, pod.spec.preemptionPolicy, ...filters.map(({ question }) => question)]
    const last = this.#lastKey
    if (parts.length !== last.parts.length || parts.some((part, i) => part !== last.parts[i]))
      this.#lastKey = { parts, key: parts.join('\n') }
    return this.#lastKey.key
  }
}

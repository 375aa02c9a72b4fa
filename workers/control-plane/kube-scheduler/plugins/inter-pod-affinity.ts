// Filters and scores nodes by the pod affinity and anti-affinity of both the incoming pod and the existing pods. Like
// plugins/interpodaffinity.
import { isOwnChange, maxNodeScore, type NodeFilter, type NodeScorer, type Rejection } from '../framework.ts'
import type { NodeCache } from '../node-cache.ts'
import type { NodeInfo } from '../node-info.ts'
import type { Plugin } from '../plugin.ts'
import { type AffinityTerm, matchesAffinityTerm, type PodInfo, podInfo } from '../pod-info.ts'

const name = 'InterPodAffinity'

const noAffinity: Rejection = {
  plugin: name,
  code: 'UnschedulableAndUnresolvable',
  reasons: ["node(s) didn't match pod affinity rules"],
}
const antiAffinity: Rejection = {
  plugin: name,
  code: 'Unschedulable',
  reasons: ["node(s) didn't match pod anti-affinity rules"],
}
const existingAntiAffinity: Rejection = {
  plugin: name,
  code: 'Unschedulable',
  reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
}

export type AffinityOptions = {
  /** The score weight of an existing pod's required affinity term that matches the incoming pod. */
  readonly hardPodAffinityWeight: number
  /** Skips scoring for a pod without preferred terms of its own. */
  readonly ignorePreferredTermsOfExistingPods: boolean
}

export const interPodAffinity: Plugin = interPodAffinityWith({
  hardPodAffinityWeight: 1,
  ignorePreferredTermsOfExistingPods: false,
})

export function interPodAffinityWith(options: AffinityOptions): Plugin {
  return {
    name,
    weight: 2,
    filter(pod, cache): NodeFilter | undefined {
      const filter = new AffinityFilter(pod, cache)
      return filter.hasSay ? filter : undefined
    },
    score: (pod, cache) => affinityScorer(pod, cache, options),
    hints: {
      'node-added': () => true,
      'node-changed': ({ changed }) => changed.labels,
      'pod-assigned': ({ pod: other }, pod) => isWanted(podInfo(other), pod),
      'pod-deleted': ({ pod: other }, pod) => isUnwanted(podInfo(other), pod),
      'pod-changed': (event, pod) => {
        if (isOwnChange(event, pod)) return true
        const [before, after] = [podInfo(event.old), podInfo(event.pod)]
        return (!isWanted(before, pod) && isWanted(after, pod)) || (isUnwanted(before, pod) && !isUnwanted(after, pod))
      },
    },
  }
}

/**
 * Whether a scheduled pod matches the pending pod's required affinity. As upstream, a non-empty namespaceSelector
 * matches nothing here, so a pod that waits on one is requeued only by other events.
 */
function isWanted(other: PodInfo, { requiredAffinity: terms }: PodInfo): boolean {
  return terms.length > 0 && terms.every((term) => matches(term, other, noLabels))
}

/** Whether either pod's required anti-affinity matches the other. */
function isUnwanted(other: PodInfo, pod: PodInfo): boolean {
  return (
    pod.requiredAntiAffinity.some((term) => matches(term, other, noLabels)) ||
    other.requiredAntiAffinity.some((term) => matches(term, pod, noLabels))
  )
}

const noLabels = () => ({})

type NamespaceLabels = (namespace: string) => Readonly<Record<string, string>>

function matches(term: AffinityTerm, pod: PodInfo, namespaceLabels: NamespaceLabels): boolean {
  return matchesAffinityTerm(term, pod.namespace, pod.labels, namespaceLabels)
}

/** Counts or weights, by topology key and value. */
class TopologyCounts {
  readonly #counts = new Map<string, Map<string, number>>()
  /** Keeps entries whose weights cancel out, since a term still matched there. */
  readonly #keepsZeros: boolean

  constructor(keepsZeros: boolean) {
    this.#keepsZeros = keepsZeros
  }

  add(key: string, node: NodeInfo, amount: number): void {
    const value = node.labels[key]
    if (value === undefined) return
    const values = this.#counts.get(key)
    const sum = (values?.get(value) ?? 0) + amount
    if (!values) this.#counts.set(key, new Map([[value, sum]]))
    else if (sum === 0 && !this.#keepsZeros) values.delete(value)
    else values.set(value, sum)
    if (values?.size === 0) this.#counts.delete(key)
  }

  of(key: string, node: NodeInfo): number {
    const value = node.labels[key]
    return value === undefined ? 0 : (this.#counts.get(key)?.get(value) ?? 0)
  }

  get keys(): Iterable<string> {
    return this.#counts.keys()
  }

  get isEmpty(): boolean {
    return this.#counts.size === 0
  }
}

class AffinityFilter implements NodeFilter {
  readonly #pod: PodInfo
  readonly #namespaceLabels: NamespaceLabels
  /** Pods that match all affinity terms of the new pod. */
  readonly #affinity = new TopologyCounts(false)
  /** Pods that match an anti-affinity term of the new pod. */
  readonly #antiAffinity = new TopologyCounts(false)
  /** Anti-affinity terms of existing pods that match the new pod. */
  readonly #existing = new TopologyCounts(false)
  readonly hasSay: boolean

  constructor(pod: PodInfo, cache: NodeCache) {
    this.#pod = pod
    this.#namespaceLabels = (namespace) => cache.lookups.namespaceLabels(namespace)
    for (const node of cache.nodesWithAffinity)
      if (node.node) for (const other of node.podsWithRequiredAntiAffinity) this.#countExisting(other, node, 1)
    const ownTerms = pod.requiredAffinity.length > 0 || pod.requiredAntiAffinity.length > 0
    if (ownTerms) for (const node of cache.list) for (const other of node.pods.values()) this.#countOwn(other, node, 1)
    this.hasSay = ownTerms || !this.#existing.isEmpty
  }

  check(node: NodeInfo): Rejection | undefined {
    if (!this.#satisfiesAffinity(node)) return noAffinity
    for (const term of this.#pod.requiredAntiAffinity)
      if (this.#antiAffinity.of(term.topologyKey, node) > 0) return antiAffinity
    for (const key of this.#existing.keys) if (this.#existing.of(key, node) > 0) return existingAntiAffinity
    return undefined
  }

  addPod(pod: PodInfo, node: NodeInfo): void {
    this.#count(pod, node, 1)
  }

  removePod(pod: PodInfo, node: NodeInfo): void {
    this.#count(pod, node, -1)
  }

  #count(pod: PodInfo, node: NodeInfo, sign: 1 | -1): void {
    this.#countExisting(pod, node, sign)
    this.#countOwn(pod, node, sign)
  }

  #countExisting(other: PodInfo, node: NodeInfo, sign: 1 | -1): void {
    for (const term of other.requiredAntiAffinity)
      if (matches(term, this.#pod, this.#namespaceLabels)) this.#existing.add(term.topologyKey, node, sign)
  }

  #countOwn(other: PodInfo, node: NodeInfo, sign: 1 | -1): void {
    const { requiredAffinity, requiredAntiAffinity } = this.#pod
    if (requiredAffinity.length > 0 && this.#matchesAll(other))
      for (const term of requiredAffinity) this.#affinity.add(term.topologyKey, node, sign)
    for (const term of requiredAntiAffinity)
      if (matches(term, other, this.#namespaceLabels)) this.#antiAffinity.add(term.topologyKey, node, sign)
  }

  #satisfiesAffinity(node: NodeInfo): boolean {
    let found = true
    for (const { topologyKey } of this.#pod.requiredAffinity) {
      if (node.labels[topologyKey] === undefined) return false
      if (this.#affinity.of(topologyKey, node) <= 0) found = false
    }
    // The first pod of a group with affinity to itself has no match yet, and may go anywhere.
    return found || (this.#affinity.isEmpty && this.#matchesAll(this.#pod))
  }

  #matchesAll(pod: PodInfo): boolean {
    return this.#pod.requiredAffinity.every((term) => matches(term, pod, this.#namespaceLabels))
  }
}

function affinityScorer(
  pod: PodInfo,
  cache: NodeCache,
  { hardPodAffinityWeight, ignorePreferredTermsOfExistingPods }: AffinityOptions,
): NodeScorer | undefined {
  const wishes = pod.preferredAffinity.length > 0 || pod.preferredAntiAffinity.length > 0
  if (!wishes && ignorePreferredTermsOfExistingPods) return undefined
  const namespaceLabels: NamespaceLabels = (namespace) => cache.lookups.namespaceLabels(namespace)
  const scores = new TopologyCounts(true)
  for (const node of wishes ? cache.list : cache.nodesWithAffinity) {
    if (!node.node) continue
    for (const other of wishes ? node.pods.values() : node.podsWithAffinity)
      countWishes(pod, other, node, scores, namespaceLabels, hardPodAffinityWeight)
  }
  if (scores.isEmpty) return undefined
  const keys = [...scores.keys]
  return {
    score: (node) => {
      let sum = 0
      for (const key of keys) sum += scores.of(key, node)
      return sum
    },
    normalize: spreadOut,
  }
}

/**
 * Adds the weights of the new pod's terms that match an existing pod, and of that pod's terms that match the new one.
 */
function countWishes(
  pod: PodInfo,
  other: PodInfo,
  node: NodeInfo,
  scores: TopologyCounts,
  namespaceLabels: NamespaceLabels,
  hardPodAffinityWeight: number,
): void {
  const count = (term: AffinityTerm, of: PodInfo, amount: number): void => {
    if (matches(term, of, namespaceLabels)) scores.add(term.topologyKey, node, amount)
  }
  for (const { term, weight } of pod.preferredAffinity) count(term, other, weight)
  for (const { term, weight } of pod.preferredAntiAffinity) count(term, other, -weight)
  if (hardPodAffinityWeight > 0) for (const term of other.requiredAffinity) count(term, pod, hardPodAffinityWeight)
  for (const { term, weight } of other.preferredAffinity) count(term, pod, weight)
  for (const { term, weight } of other.preferredAntiAffinity) count(term, pod, -weight)
}

/** Scales the scores linearly, so that the lowest is 0 and the highest 100. */
function spreadOut(scores: number[]): void {
  let [lowest, highest] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
  for (const score of scores) {
    if (score < lowest) lowest = score
    if (score > highest) highest = score
  }
  const range = highest - lowest
  for (let i = 0; i < scores.length; i++)
    scores[i] = range > 0 ? Math.trunc(maxNodeScore * (((scores[i] as number) - lowest) / range)) : 0
}

// A node and its pods, with their requests summed so that filters only compare numbers. Like framework.NodeInfo.
//
// Every change gives the node a new generation, which invalidates the results cached for it.
import type { Node, Taint } from '../../apis/core/types.ts'
import type { ChangeLog } from './change-log.ts'
import type { PodInfo } from './pod-info.ts'
import { nodeResources, type Resources } from './resources.ts'

/** Generations are unique across all nodes. */
let lastGeneration = 0

export class NodeInfo {
  readonly name: string
  /** A unique index among all nodes that the cache has seen. Undefined for a clone. */
  readonly index: number | undefined
  /** Undefined if the cache has pods for this node, but not the Node itself. */
  node: Node | undefined
  labels: Readonly<Record<string, string>> = {}
  /** NoSchedule and NoExecute taints. */
  hardTaints: readonly Taint[] = []
  softTaints: readonly Taint[] = []
  unschedulable = false
  allocatable: Resources & { readonly pods: number } = nodeResources(undefined)
  /** The sizes of the node's images, by name. */
  images: ReadonlyMap<string, number> = new Map()
  readonly pods = new Map<string, PodInfo>()
  readonly podsWithAffinity = new Set<PodInfo>()
  readonly podsWithRequiredAntiAffinity = new Set<PodInfo>()
  readonly podsWithHostPorts = new Set<PodInfo>()
  milliCpu = 0
  memory = 0
  ephemeralStorage = 0
  readonly scalars = new Map<string, number>()
  nonZeroMilliCpu = 0
  nonZeroMemory = 0
  /** The lowest priority of its pods. Only a pod with a higher one can preempt here. */
  lowestPriority = Number.POSITIVE_INFINITY
  /** Increases with every change of the node or its pods. */
  generation = ++lastGeneration
  /** The log to which changes are reported. */
  readonly #changes: ChangeLog<NodeInfo> | undefined

  constructor(name: string, index: number | undefined, changes?: ChangeLog<NodeInfo>) {
    this.name = name
    this.index = index
    this.#changes = changes
  }

  setNode(node: Node): void {
    const taints = node.spec?.taints ?? []
    this.node = node
    this.labels = node.metadata.labels ?? {}
    this.hardTaints = taints.filter((taint) => taint.effect !== 'PreferNoSchedule')
    this.softTaints = taints.filter((taint) => taint.effect === 'PreferNoSchedule')
    this.unschedulable = node.spec?.unschedulable === true
    this.allocatable = nodeResources(node.status?.allocatable)
    const images = new Map<string, number>()
    for (const image of node.status?.images ?? [])
      for (const name of image.names ?? []) images.set(name, image.sizeBytes ?? 0)
    this.images = images
    this.touch()
  }

  addPod(pod: PodInfo): void {
    this.pods.set(pod.uid, pod)
    if (hasPodAffinity(pod)) this.podsWithAffinity.add(pod)
    if (pod.requiredAntiAffinity.length > 0) this.podsWithRequiredAntiAffinity.add(pod)
    if (pod.hostPorts.length > 0) this.podsWithHostPorts.add(pod)
    this.lowestPriority = Math.min(this.lowestPriority, pod.priority)
    this.#sum(pod, 1)
  }

  removePod(uid: string): void {
    const pod = this.pods.get(uid)
    if (!pod) return
    this.pods.delete(uid)
    this.podsWithAffinity.delete(pod)
    this.podsWithRequiredAntiAffinity.delete(pod)
    this.podsWithHostPorts.delete(pod)
    if (pod.priority === this.lowestPriority) this.lowestPriority = this.#nextLowestPriority()
    this.#sum(pod, -1)
  }

  #nextLowestPriority(): number {
    let lowest = Number.POSITIVE_INFINITY
    for (const { priority } of this.pods.values()) {
      if (priority === this.lowestPriority) return priority
      lowest = Math.min(lowest, priority)
    }
    return lowest
  }

  /** Invalidates the results cached for this node. */
  touch(): void {
    this.generation = ++lastGeneration
    this.#changes?.add(this)
  }

  /** A copy for simulating changes, as preemption does. */
  clone(): NodeInfo {
    const copy = new NodeInfo(this.name, undefined)
    if (this.node) copy.setNode(this.node)
    for (const pod of this.pods.values()) copy.addPod(pod)
    return copy
  }

  #sum(pod: PodInfo, sign: 1 | -1): void {
    const { requests, nonZeroRequests } = pod
    this.milliCpu += sign * requests.milliCpu
    this.memory += sign * requests.memory
    this.ephemeralStorage += sign * requests.ephemeralStorage
    for (const [name, amount] of requests.scalars) this.scalars.set(name, (this.scalars.get(name) ?? 0) + sign * amount)
    this.nonZeroMilliCpu += sign * nonZeroRequests.milliCpu
    this.nonZeroMemory += sign * nonZeroRequests.memory
    this.touch()
  }
}

function hasPodAffinity(pod: PodInfo): boolean {
  return (
    pod.requiredAffinity.length > 0 ||
    pod.requiredAntiAffinity.length > 0 ||
    pod.preferredAffinity.length > 0 ||
    pod.preferredAntiAffinity.length > 0
  )
}

// The scheduler's cache of nodes and their pods, updated by informer events. Like pkg/scheduler/backend/cache.
//
// A pod counts on its node from the moment it is assumed, before the binding is stored, so later cycles cannot give its
// resources away. Each pod counts on exactly one node.
import type { Node, Pod } from '../../apis/core/types.ts'
import { ChangeLog } from './change-log.ts'
import type { DeviceFilter } from './devices/device-filter.ts'
import { AllDomainCounts } from './domain-counts.ts'
import { NodeInfo } from './node-info.ts'
import { NodeMemos } from './node-memo.ts'
import { NodeTree } from './node-tree.ts'
import { isTerminating, type PodInfo } from './pod-info.ts'
import type { VolumeFilter } from './volume-filter.ts'

type PodState = { readonly info: PodInfo; readonly nodeName: string; readonly assumed: boolean }

/** The objects other than pods and nodes that plugins read. */
export type ClusterLookups = {
  namespaceLabels(namespace: string): Readonly<Record<string, string>>
  /** The combined selector of the pod's Services and controller. Undefined if it has neither. */
  defaultSpreadSelector(pod: PodInfo): SpreadSelector | undefined
  /** Undefined until the first pod has a claim. */
  readonly volumes?: VolumeFilter | undefined
  readonly devices?: DeviceFilter | undefined
}

/** `key` is the selector as text, under which counts of matching pods are cached. */
export type SpreadSelector = {
  readonly key: string
  matches(labels: Readonly<Record<string, string>>): boolean
}

export class NodeCache {
  readonly lookups: ClusterLookups
  readonly #nodes = new Map<string, NodeInfo>()
  readonly #tree = new NodeTree()
  readonly #pods = new Map<string, PodState>()
  /** For each image, the number of nodes that have it, and the size that the first of them reported. */
  readonly #images = new Map<string, { readonly sizeBytes: number; nodes: number }>()
  /** Nodes with pods that have pod affinity or anti-affinity of any sort. */
  readonly nodesWithAffinity = new Set<NodeInfo>()
  readonly memos = new NodeMemos()
  readonly changes = new ChangeLog<NodeInfo>()
  readonly domains = new AllDomainCounts()
  /** Increases when a node is added, removed or moved to another zone. */
  listVersion = 0
  #list: readonly NodeInfo[] | undefined
  #nodesKnown = 0

  constructor(lookups: ClusterLookups) {
    this.lookups = lookups
  }

  /** All nodes, interleaved by zone, so that a partial search covers all zones. */
  get list(): readonly NodeInfo[] {
    this.#list ??= this.#tree.list().map((name) => this.#nodes.get(name) as NodeInfo)
    return this.#list
  }

  get(name: string): NodeInfo | undefined {
    const info = this.#nodes.get(name)
    return info?.node ? info : undefined
  }

  image(name: string): { readonly sizeBytes: number; readonly nodes: number } | undefined {
    return this.#images.get(name)
  }

  setNode(node: Node): void {
    const info = this.#info(node.metadata.name)
    if (this.#tree.set(node)) this.#forgetList()
    this.#forgetImages(info.images)
    info.setNode(node)
    this.#countImages(info.images)
  }

  removeNode(name: string): void {
    const info = this.#nodes.get(name)
    if (!info) return
    this.#tree.remove(name)
    this.#forgetList()
    this.#forgetImages(info.images)
    info.images = new Map()
    info.node = undefined
    this.#dropIfEmpty(info)
  }

  #forgetList(): void {
    this.#list = undefined
    this.listVersion++
  }

  isAssumed(uid: string): boolean {
    return this.#pods.get(uid)?.assumed === true
  }

  /** Counts the pod on the node before its binding is stored. */
  assume(info: PodInfo, nodeName: string): void {
    this.#put({ info, nodeName, assumed: true })
  }

  /** Removes an assumed pod whose binding failed. */
  forget(uid: string): void {
    if (this.isAssumed(uid)) this.removePod(uid)
  }

  /** Stores a bound pod from the API, which confirms or corrects an assumed one. */
  setPod(info: PodInfo): void {
    this.#put({ info, nodeName: info.pod.spec.nodeName ?? '', assumed: false })
  }

  /** Updates a pod of which only the status has changed. */
  refreshPod(uid: string, pod: Pod): void {
    const state = this.#pods.get(uid)
    if (!state) return
    const wasTerminating = isTerminating(state.info)
    state.info.pod = pod
    // A terminating pod no longer counts for topology spread.
    if (isTerminating(state.info) !== wasTerminating) this.#nodes.get(state.nodeName)?.touch()
  }

  removePod(uid: string): void {
    const state = this.#pods.get(uid)
    if (!state) return
    this.#pods.delete(uid)
    const node = this.#info(state.nodeName)
    node.removePod(uid)
    this.#noteAffinity(node)
    this.#dropIfEmpty(node)
  }

  #put(state: PodState): void {
    this.removePod(state.info.uid)
    this.#pods.set(state.info.uid, state)
    const node = this.#info(state.nodeName)
    node.addPod(state.info)
    this.#noteAffinity(node)
  }

  #info(name: string): NodeInfo {
    let info = this.#nodes.get(name)
    if (!info) {
      info = new NodeInfo(name, this.#nodesKnown++, this.changes)
      this.#nodes.set(name, info)
    }
    return info
  }

  #noteAffinity(node: NodeInfo): void {
    if (node.podsWithAffinity.size > 0) this.nodesWithAffinity.add(node)
    else this.nodesWithAffinity.delete(node)
  }

  #dropIfEmpty(node: NodeInfo): void {
    if (!node.node && node.pods.size === 0) this.#nodes.delete(node.name)
  }

  #forgetImages(images: ReadonlyMap<string, number>): void {
    for (const name of images.keys()) {
      const image = this.#images.get(name)
      if (image && --image.nodes === 0) this.#images.delete(name)
    }
  }

  #countImages(images: ReadonlyMap<string, number>): void {
    for (const [name, sizeBytes] of images) {
      const image = this.#images.get(name)
      if (image) image.nodes++
      else this.#images.set(name, { sizeBytes, nodes: 1 })
    }
  }
}

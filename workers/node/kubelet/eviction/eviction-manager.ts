// Watches the node's memory and disk, and evicts pods when they run low. Like pkg/kubelet/eviction/eviction_manager.go.
// Unlike Kubernetes, it does not delete unused images first.
import type { Pod } from '#workers/apis/core/types.ts'
import type { Rejection } from '../pod/admission.ts'
import { isCritical } from '../pod/critical-pods.ts'
import type { PodTools, PodWorker } from '../pod/pod-worker.ts'
import type { StarvedResource, Threshold } from './eviction-config.ts'

type Pressure = 'MemoryPressure' | 'DiskPressure'

const monitoringMs = 10_000
const memoryTaint = 'node.kubernetes.io/memory-pressure'

export class EvictionManager {
  readonly #tools: PodTools
  readonly #workers: ReadonlyMap<string, PodWorker>
  readonly #onThresholdMet: (resource: StarvedResource) => void
  readonly #metSinceMs = new Map<Threshold, number>()
  readonly #lastObservedMs = new Map<Pressure, number>()

  constructor(
    tools: PodTools,
    workers: ReadonlyMap<string, PodWorker>,
    onThresholdMet: (resource: StarvedResource) => void,
  ) {
    this.#tools = tools
    this.#workers = workers
    this.#onThresholdMet = onThresholdMet
    tools.host.clock.every(monitoringMs, () => this.#synchronize())
  }

  get conditions(): readonly Pressure[] {
    return [...this.#lastObservedMs.keys()]
  }

  /** Under memory pressure alone, only BestEffort pods are rejected. */
  rejectionOf(pod: Pod): Rejection | undefined {
    if (this.#lastObservedMs.size === 0 || isCritical(pod)) return undefined
    const tolerates = pod.spec.tolerations?.some(({ key, operator }) =>
      key ? key === memoryTaint : operator === 'Exists',
    )
    if (!this.#lastObservedMs.has('DiskPressure') && (pod.status?.qosClass !== 'BestEffort' || tolerates))
      return undefined
    return { reason: 'Evicted', message: `The node had condition: [${this.conditions.join(' ')}]. ` }
  }

  #synchronize(): void {
    const { host, runtime } = this.#tools
    const threshold = this.#observe()
    const active = [...this.#workers.values()].filter(({ stage, pod }) => stage === 'syncing' && !isCritical(pod))
    if (!runtime.healthy || !(threshold || active.some(({ pod }) => hasStorageLimit(pod)))) return
    if (threshold) this.#onThresholdMet(threshold.resource)
    const starvation = threshold && { threshold, availableBytes: this.#available(threshold.resource) }
    host.spawn(async () =>
      (await host.load(() => import('./evict-pods.ts'))).evictPods(this.#tools, active, starvation),
    )
  }

  /** Updates the conditions, and returns the threshold to act on. Memory comes first. */
  #observe(): Threshold | undefined {
    const { thresholds, transitionMs } = this.#tools.config.eviction
    const nowMs = this.#tools.host.clock.nowMs()
    for (const threshold of thresholds) {
      if (this.#available(threshold.resource) >= threshold.bytes) {
        this.#metSinceMs.delete(threshold)
        continue
      }
      this.#metSinceMs.set(threshold, this.#metSinceMs.get(threshold) ?? nowMs)
      this.#lastObservedMs.set(threshold.resource === 'memory' ? 'MemoryPressure' : 'DiskPressure', nowMs)
    }
    for (const [condition, atMs] of this.#lastObservedMs)
      if (nowMs - atMs >= transitionMs) this.#lastObservedMs.delete(condition)
    const due = thresholds.filter((one) => nowMs - (this.#metSinceMs.get(one) ?? Infinity) >= one.graceMs)
    return due.find(({ resource }) => resource === 'memory') ?? due[0]
  }

  #available(resource: StarvedResource): number {
    const { machine, kernel, fs } = this.#tools.host
    return resource === 'memory'
      ? machine.memoryBytes - kernel.machine.usedMemoryBytes
      : machine.diskBytes - fs.statfs('/').usedBytes
  }
}

function hasStorageLimit({ spec: { containers, volumes = [] } }: Pod): boolean {
  return (
    volumes.some(({ emptyDir }) => emptyDir?.sizeLimit) ||
    containers.some(({ resources }) => resources?.limits?.['ephemeral-storage'])
  )
}

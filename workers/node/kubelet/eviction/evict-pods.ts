// Chooses the pods to evict: those above their own storage limits, or else one pod to relieve the node.
import { formatQuantity, integerValue, quantityOf } from '#workers/apimachinery/quantity.ts'
import { sumOfUsage } from '#workers/os/fs/usage.ts'
import type { ContainerStats } from '#workers/protocols/cri.ts'
import { CriError } from '../cri-client.ts'
import { requestOf } from '../pod/admission.ts'
import { podResources } from '../pod/pod-resources.ts'
import type { PodTools, PodWorker } from '../pod/pod-worker.ts'
import { ephemeralUsage, logUsage, volumeUsage } from '../storage-usage.ts'
import type { StarvedResource, Threshold } from './eviction-config.ts'

type Usage = Readonly<Record<StarvedResource, number>>
type PodUsage = Usage & { readonly worker: PodWorker; readonly containers: ReadonlyMap<string, Usage> }
type Starvation = { readonly threshold: Threshold; readonly availableBytes: number }

const storage = 'ephemeral-storage'

export async function evictPods(
  tools: PodTools,
  workers: readonly PodWorker[],
  starvation: Starvation | undefined,
): Promise<void> {
  const response = await tools.cri
    .call<'ListContainerStats'>({ type: 'ListContainerStats' })
    .catch((error: unknown) => {
      if (!(error instanceof CriError)) throw error
    })
  if (!response) return
  const pods = workers.map((worker) => usageOf(tools, worker, response.stats))
  const exceeded = pods.flatMap((usage) =>
    exceededLimits(tools, usage)
      .slice(0, 1)
      .map((message) => ({ ...usage, message })),
  )
  for (const { worker, message } of exceeded) worker.evict('Evicted', message, 1)
  if (exceeded.length > 0 || !starvation) return
  const { resource, graceMs } = starvation.threshold
  const [victim] = ranked(pods, resource)
  if (!victim) return
  const softGrace = Math.min(
    tools.config.eviction.maxPodGraceSeconds,
    victim.worker.pod.spec.terminationGracePeriodSeconds ?? 30,
  )
  victim.worker.evict('Evicted', starvationMessage(victim, starvation), graceMs > 0 ? softGrace : 1, true)
}

function usageOf({ host, runtime }: PodTools, worker: PodWorker, stats: readonly ContainerStats[]): PodUsage {
  const containers = new Map<string, Usage>()
  for (const run of runtime.get(worker.uid).sandboxes.flatMap((sandbox) => sandbox.containers)) {
    const used = stats.find(({ containerId }) => containerId === run.id)
    if (used)
      containers.set(run.config.metadata.name, {
        memory: used.workingSetBytes,
        [storage]: used.writableLayer.usedBytes + logUsage(host, run).usedBytes,
      })
  }
  const total = (resource: StarvedResource) => [...containers.values()].reduce((sum, one) => sum + one[resource], 0)
  const volumeBytes = sumOfUsage(ephemeralUsage(host, worker.pod)).usedBytes
  return { worker, containers, memory: total('memory'), [storage]: total(storage) + volumeBytes }
}

/** Like localStorageEviction. */
function exceededLimits({ host }: PodTools, usage: PodUsage): string[] {
  const { pod } = usage.worker
  const exceeds = (bytes: number, limit: string | undefined) => integerValue(limit) > 0 && bytes > integerValue(limit)
  const messages = (pod.spec.volumes ?? [])
    .filter((volume) => volume.emptyDir && exceeds(volumeUsage(host, pod, volume).usedBytes, volume.emptyDir.sizeLimit))
    .map(({ name, emptyDir }) => `Usage of EmptyDir volume "${name}" exceeds the limit "${emptyDir?.sizeLimit}". `)
  const total = podResources(pod.spec).resources?.limits?.[storage]
  if (exceeds(usage[storage], total))
    messages.push(`Pod ephemeral local storage usage exceeds the total limit of containers ${total}. `)
  for (const { name, resources } of pod.spec.containers)
    if (exceeds(usage.containers.get(name)?.[storage] ?? 0, resources?.limits?.[storage]))
      messages.push(`Container ${name} exceeded its local ephemeral storage limit "${resources?.limits?.[storage]}". `)
  return messages
}

/** Pods above their request come first, then those of low priority, then those furthest above. Like rankMemoryPressure. */
function ranked(pods: readonly PodUsage[], resource: StarvedResource): readonly PodUsage[] {
  const excess = (usage: PodUsage) => usage[resource] - requestOf(usage.worker.pod, resource, integerValue)
  const priority = ({ worker }: PodUsage) => worker.pod.spec.priority ?? 0
  return pods.toSorted(
    (a, b) => Number(excess(b) > 0) - Number(excess(a) > 0) || priority(a) - priority(b) || excess(b) - excess(a),
  )
}

function starvationMessage({ worker, containers }: PodUsage, { threshold, availableBytes }: Starvation): string {
  const { resource, quantity } = threshold
  const size = (bytes: number) => formatQuantity(quantityOf(Math.floor(bytes / 1024) * 1024, 'BinarySI'))
  const details = worker.pod.spec.containers.map(({ name, resources }) => {
    const [used = 0, request = '0'] = [containers.get(name)?.[resource], resources?.requests?.[resource]]
    if (used <= integerValue(request)) return ''
    return `Container ${name} was using ${size(used)}, request is ${request}, has larger consumption of ${resource}. `
  })
  return `The node was low on resource: ${resource}. Threshold quantity: ${quantity}, available: ${size(availableBytes)}. ${details.join('')}`
}

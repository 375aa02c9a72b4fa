// Node and container usage for /stats/summary and /metrics/resource. Loaded on the first request. Like pkg/kubelet/server/stats
// and pkg/kubelet/metrics/collectors/resource_metrics.go.
import { formatTime } from '../../apimachinery/time.ts'
import type { Pod } from '../../apis/core/types.ts'
import { type Usage as DiskUsage, sumOfUsage } from '../../os/fs/usage.ts'
import type { ContainerStats, Container as RuntimeContainer } from '../../protocols/cri.ts'
import type { Host } from '../../simulation/host.ts'
import { systemBytes, systemCpuMillis } from '../../well-known/system-usage.ts'
import type { CriClient } from './cri-client.ts'
import type { ServerSources } from './server-sources.ts'
import { ephemeralUsage, fileSystem, logUsage, volumeStats, wholeOf } from './storage-usage.ts'

/** Even an idle sandbox uses memory. */
const sandboxBytes = 600 * 2 ** 10

type Usage = { readonly cpuNanos: number; readonly bytes: number }
type ContainerUsage = Usage & {
  readonly name: string
  readonly startedAtMs: number
  readonly layer: DiskUsage
  readonly logs: DiskUsage
}
type PodUsage = { readonly pod: Pod; readonly total: Usage; readonly containers: readonly ContainerUsage[] }
type NodeUsage = { readonly node: Usage; readonly pods: readonly PodUsage[] }

async function usageOf(host: Host, cri: CriClient, sources: ServerSources): Promise<NodeUsage> {
  const { stats } = await cri.call<'ListContainerStats'>({ type: 'ListContainerStats' })
  const byId = new Map(stats.map((one) => [one.containerId, one]))
  const pods = sources.pods().flatMap((pod): PodUsage[] => {
    const containers = sources
      .runtimeOf(pod)
      .sandboxes.flatMap((one) => one.containers.flatMap((run) => used(host, run, byId)))
    if (containers.length === 0) return []
    const total = sum(containers)
    return [{ pod, total: { ...total, bytes: total.bytes + sandboxBytes }, containers }]
  })
  const { cpuNanos, bytes } = sum(pods.map(({ total }) => total))
  const upMs = host.clock.nowMs() - host.machine.bootedAtMs
  return { node: { cpuNanos: cpuNanos + systemCpuMillis * upMs * 1000, bytes: bytes + systemBytes }, pods }
}

function used(host: Host, run: RuntimeContainer, byId: ReadonlyMap<string, ContainerStats>): ContainerUsage[] {
  const found = byId.get(run.id)
  if (!found) return []
  const { usageCoreNanoSeconds: cpuNanos, workingSetBytes: bytes, writableLayer: layer } = found
  const { config, startedAtMs } = run
  return [{ name: config.metadata.name, startedAtMs, cpuNanos, bytes, layer, logs: logUsage(host, run) }]
}

function sum(all: readonly Usage[]): Usage {
  return all.reduce((a, b) => ({ cpuNanos: a.cpuNanos + b.cpuNanos, bytes: a.bytes + b.bytes }), {
    cpuNanos: 0,
    bytes: 0,
  })
}

/** In the Prometheus text format. */
export async function resourceMetrics(host: Host, cri: CriClient, sources: ServerSources): Promise<string> {
  const { node, pods } = await usageOf(host, cri, sources)
  const at = Math.floor(host.clock.unixMs())
  const containers = pods.flatMap(({ pod, containers: all }) =>
    all.map((one) => ({ labels: labelsOf(pod, one.name), one })),
  )
  const seconds = (nanos: number) => `${nanos / 1e9} ${at}`
  const cpuHelp = 'Cumulative cpu time consumed by the'
  const memoryHelp = 'Current working set of the'
  return [
    family(
      'container_cpu_usage_seconds_total',
      'counter',
      `${cpuHelp} container in core-seconds`,
      containers.map(({ labels, one }) => `{${labels}} ${seconds(one.cpuNanos)}`),
    ),
    family(
      'container_memory_working_set_bytes',
      'gauge',
      `${memoryHelp} container in bytes`,
      containers.map(({ labels, one }) => `{${labels}} ${one.bytes} ${at}`),
    ),
    family(
      'container_start_time_seconds',
      'gauge',
      'Start time of the container since unix epoch in seconds',
      containers.map(({ labels, one }) => `{${labels}} ${one.startedAtMs / 1000}`),
    ),
    family('node_cpu_usage_seconds_total', 'counter', `${cpuHelp} node in core-seconds`, [
      ` ${seconds(node.cpuNanos)}`,
    ]),
    family('node_memory_working_set_bytes', 'gauge', `${memoryHelp} node in bytes`, [` ${node.bytes} ${at}`]),
    family(
      'pod_cpu_usage_seconds_total',
      'counter',
      `${cpuHelp} pod in core-seconds`,
      pods.map(({ pod, total }) => `{${labelsOf(pod)}} ${seconds(total.cpuNanos)}`),
    ),
    family(
      'pod_memory_working_set_bytes',
      'gauge',
      `${memoryHelp} pod in bytes`,
      pods.map(({ pod, total }) => `{${labelsOf(pod)}} ${total.bytes} ${at}`),
    ),
    family('resource_scrape_error', 'gauge', '1 if there was an error while getting container metrics, 0 otherwise', [
      ' 0',
    ]),
  ].join('')
}

function labelsOf({ metadata }: Pod, container?: string): string {
  const own = `namespace="${metadata.namespace}",pod="${metadata.name}"`
  return container === undefined ? own : `container="${container}",${own}`
}

function family(name: string, type: 'counter' | 'gauge', help: string, samples: readonly string[]): string {
  const lines = samples.map((sample) => `${name}${sample}\n`).join('')
  return lines === '' ? '' : `# HELP ${name} [STABLE] ${help}\n# TYPE ${name} ${type}\n${lines}`
}

export async function summary(host: Host, cri: CriClient, sources: ServerSources): Promise<unknown> {
  const { node, pods } = await usageOf(host, cri, sources)
  const { images } = await cri.call<'ListImages'>({ type: 'ListImages' })
  const time = host.clock.timestamp()
  const usageStats = ({ cpuNanos, bytes }: Usage) => ({
    cpu: { time, usageCoreNanoSeconds: Math.round(cpuNanos) },
    memory: { time, workingSetBytes: bytes },
  })
  const imageBytes = images.reduce((total, { sizeBytes }) => total + sizeBytes, 0)
  const storage = pods.map(({ pod, containers }) =>
    sumOfUsage([...containers.flatMap(({ layer, logs }) => [layer, logs]), ...ephemeralUsage(host, pod)]),
  )
  const fs = fileSystem(host, storage)
  const { inodesUsed: _, ...imageFs } = fs({ usedBytes: imageBytes, inodesUsed: 0 })
  return {
    node: {
      nodeName: sources.nodeName,
      startTime: formatTime(host.clock.unixMs() - host.clock.nowMs() + host.machine.bootedAtMs),
      ...usageStats(node),
      fs: wholeOf(fs),
      runtime: { imageFs, containerFs: imageFs },
    },
    pods: pods.map(({ pod, total, containers }, index) => ({
      podRef: { name: pod.metadata.name, namespace: pod.metadata.namespace, uid: pod.metadata.uid },
      startTime: pod.status?.startTime ?? formatTime(Math.min(...containers.map(({ startedAtMs }) => startedAtMs))),
      containers: containers.map((one) => ({
        name: one.name,
        startTime: formatTime(one.startedAtMs),
        ...usageStats(one),
        rootfs: fs(one.layer),
        logs: fs(one.logs),
      })),
      ...usageStats(total),
      volume: volumeStats(host, fs, pod),
      'ephemeral-storage': fs(storage[index] ?? sumOfUsage([])),
    })),
  }
}

// The quantities of a pod, a workload and a node at one moment, each read from what decides it.

import { findCondition } from '../../apimachinery/find-condition.ts'
import { memoize } from '../../apimachinery/memoize.ts'
import { formatQuantity, milliValue } from '../../apimachinery/quantity.ts'
import type { HorizontalPodAutoscaler } from '../../apis/autoscaling/v2-types.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import { podAmounts } from '../../apis/core/pod/pod-amounts.ts'
import type { Pod, PodSpec } from '../../apis/core/types.ts'
import type { MachineReport } from '../../cluster/explain/report-machines.ts'
import { rolloutLimits } from '../../cluster/explain/rollout-limits.ts'
import type { Quantity } from '../../contract/chart.ts'
import type { Machine } from '../../simulation/machine.ts'
import { systemBytes, systemCpuMillis } from '../../well-known/system-usage.ts'
import { desiredOf, type Workload } from '../views/workload/workload.ts'

export type Measures = Partial<Record<Quantity, number | undefined>>

/** Of a pod that runs, as its machine reports it. */
export type Usage = { cpu: number; memory: number; throttled: number; isListening: boolean }
export type MeasuredPod = { readonly pod: Pod; readonly usage: Usage | undefined; readonly isReachable: boolean }

const resources = ['cpu', 'memory'] as const
/** In millicores or bytes. */
const amountOf = (resource: string, text: string | undefined): number | undefined =>
  text === undefined ? undefined : milliValue(text) / (resource === 'cpu' ? 1 : 1000)

/** By `namespace/name`. */
export const usageByPod = memoize(({ containers, sockets }: MachineReport): ReadonlyMap<string, Usage> => {
  const usages = new Map<string, Usage>()
  for (const { pod, cpuMillis, memoryBytes, throttled = 0 } of containers) {
    // The pause container has no memory of its own.
    if (memoryBytes === 0) continue
    const usage = usages.get(pod) ?? { cpu: 0, memory: 0, throttled: 0, isListening: false }
    usage.cpu += cpuMillis
    usage.memory += memoryBytes
    usage.throttled = Math.max(usage.throttled, throttled)
    usages.set(pod, usage)
  }
  for (const { pod = '', bind } of sockets) {
    const usage = usages.get(pod)
    if (usage && !bind.startsWith('127.')) usage.isListening = true
  }
  return usages
})

/** A pod has a limit only if none of its containers is without one. */
const boundsOf = memoize((spec: PodSpec): Measures => {
  const [requests, limits] = [podAmounts({ spec }, 'requests'), podAmounts({ spec }, 'limits')]
  const bounds: Measures = {}
  for (const name of resources) {
    const [request, limit] = [requests.get(name), limits.get(name)]
    const isLimited = spec.resources?.limits?.[name] ?? spec.containers.every((one) => one.resources?.limits?.[name])
    bounds[`${name}Request`] = amountOf(name, request && formatQuantity(request))
    bounds[`${name}Limit`] = amountOf(name, isLimited && limit ? formatQuantity(limit) : undefined)
  }
  return bounds
})

export function measurePod({ pod, usage }: MeasuredPod): Measures {
  return { cpu: usage?.cpu, memory: usage?.memory, throttled: usage?.throttled, ...boundsOf(pod.spec) }
}

export function isServing({ pod, usage, isReachable }: MeasuredPod): boolean {
  return isActive(pod) && isPodReady(pod) && isReachable && usage?.isListening === true
}

/** `pods` are in order of creation. */
export function measureWorkload(
  pods: readonly MeasuredPod[],
  workload: Workload | undefined,
  autoscaler: HorizontalPodAutoscaler | undefined,
): Measures {
  const active = pods.filter(({ pod }) => isActive(pod))
  const usages = active.flatMap(({ usage }) => usage ?? [])
  const meanOf = (key: 'cpu' | 'throttled'): number | undefined =>
    usages.length > 0
      ? Math.round((100 * usages.reduce((sum, one) => sum + one[key], 0)) / usages.length) / 100
      : undefined
  const spec = active.at(-1)?.pod.spec ?? workload?.spec.template?.spec
  const bounds = spec ? boundsOf(spec) : {}
  return {
    wanted: workload && desiredOf(workload),
    existing: active.length,
    ready: active.filter(({ pod }) => isPodReady(pod)).length,
    serving: active.filter(isServing).length,
    cpu: meanOf('cpu'),
    throttled: meanOf('throttled'),
    memory: usages.length > 0 ? Math.max(...usages.map(({ memory }) => memory)) : undefined,
    ...bounds,
    ...rolloutBounds(workload, new Set(active.map(({ pod }) => revisionOf(pod))).size > 1),
    ...measureAutoscaler(autoscaler, bounds),
  }
}

function rolloutBounds(workload: Workload | undefined, isRolling: boolean): Measures {
  const limits = isRolling && workload && rolloutLimits(workload)
  if (!limits) return { minAvailable: undefined, maxExisting: undefined }
  const wanted = desiredOf(workload)
  return { minAvailable: wanted - limits.maxUnavailable, maxExisting: wanted + limits.maxSurge }
}

function measureAutoscaler(autoscaler: HorizontalPodAutoscaler | undefined, bounds: Measures): Measures {
  const measures: Measures = { maxReplicas: autoscaler?.spec.maxReplicas }
  for (const name of resources) {
    const target = autoscaler?.spec.metrics?.find(({ resource }) => resource?.name === name)?.resource?.target
    const seen = autoscaler?.status?.currentMetrics?.find(({ resource }) => resource?.name === name)?.resource?.current
    const [request, percent] = [bounds[`${name}Request`], target?.averageUtilization]
    measures[`${name}Target`] = percent && request ? (percent * request) / 100 : amountOf(name, target?.averageValue)
    measures[`${name}Seen`] = amountOf(name, seen?.averageValue)
  }
  return measures
}

/** It would scale down, if a recent recommendation were not higher. */
export function isStabilizing({ spec, status }: HorizontalPodAutoscaler): boolean {
  const isHeld = findCondition(status, 'AbleToScale')?.reason === 'ScaleDownStabilized'
  return isHeld && (status?.desiredReplicas ?? 0) > (spec.minReplicas ?? 1)
}

export function measureNode({ on, facts }: Machine, { containers }: MachineReport): Measures {
  return {
    cpu: on ? containers.reduce((sum, { cpuMillis }) => sum + cpuMillis, systemCpuMillis) : undefined,
    memory: on ? containers.reduce((sum, { memoryBytes }) => sum + memoryBytes, systemBytes) : undefined,
    cpuCapacity: facts.cpuMillis,
    memoryCapacity: facts.memoryBytes,
  }
}

export function revisionOf({ metadata: { labels } }: Pod): string {
  return labels?.['pod-template-hash'] ?? labels?.['controller-revision-hash'] ?? ''
}

function isActive({ metadata, status }: Pod): boolean {
  return !metadata.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'
}

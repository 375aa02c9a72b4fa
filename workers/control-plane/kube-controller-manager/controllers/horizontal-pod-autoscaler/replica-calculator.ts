// Computes the replica count from pod usage. Pure. Like pkg/controller/podautoscaler/replica_calculator.go.

import { formatQuantity, milliValue } from '#workers/apimachinery/quantity.ts'
import { podCondition } from '#workers/apis/core/pod/conditions.ts'
import { podAmounts } from '#workers/apis/core/pod/pod-amounts.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { Calculation } from '#workers/protocols/autoscaler-report.ts'

/** The usage of a pod or one of its containers, in milli-units. */
export type PodMetric = { readonly value: number; readonly timestampMs: number; readonly windowMs: number }
export type Tolerances = { readonly down: number; readonly up: number }
export type Question = {
  readonly resource: string
  /** '': all containers of the pods. */
  readonly container: string
  readonly pods: readonly Pod[]
  readonly metrics: ReadonlyMap<string, PodMetric>
  /** The currently desired replicas. */
  readonly current: number
  readonly tolerances: Tolerances
  readonly nowMs: number
}
export type Usage = { readonly utilization?: number | undefined; readonly averageMillis: number }
export type Calculated = Usage & {
  readonly replicas: number
  /** `result` is ceil(`pods` × `usage` / target). */
  readonly terms: { readonly pods: number; readonly usage: Usage; readonly result: number }
  readonly notes: Pick<Calculation, 'idle' | 'busy' | 'skipped' | 'hold' | 'isAbove'>
}

/** The replica count cannot be computed. */
export class CalculationError extends Error {}

const initializationMs = 300_000
const initialReadinessMs = 30_000

/** Targets a percentage of the pods' requests. */
export function replicasByUtilization(question: Question, target: number): Calculated {
  const { pods, resource, container } = question
  const requests = new Map(pods.map((pod) => [pod.metadata.name, requestOf(pod, resource, container)]))
  const ratioOf = (metrics: ReadonlyMap<string, PodMetric>) => {
    let [used, requested, count] = [0, 0, 0]
    for (const [name, { value }] of metrics) {
      const request = requests.get(name)
      if (request === undefined) continue
      used += value
      requested += request
      count++
    }
    if (requested === 0) throw new CalculationError('no metrics returned matched known pods')
    const utilization = Math.trunc((used * 100) / requested)
    return { ratio: utilization / target, utilization, averageMillis: Math.trunc(used / count) }
  }
  const fallback = (name: string) => ((requests.get(name) ?? 0) * Math.max(100, target)) / 100
  return calculate(question, ratioOf, fallback)
}

/** Targets a value per pod, in milli-units. */
export function replicasByAverage(question: Question, targetMillis: number): Calculated {
  const ratioOf = (metrics: ReadonlyMap<string, PodMetric>) => {
    let used = 0
    for (const { value } of metrics.values()) used += value
    const averageMillis = Math.trunc(used / metrics.size)
    return { ratio: averageMillis / targetMillis, averageMillis }
  }
  return calculate(question, ratioOf, () => targetMillis)
}

type Ratio = Usage & { readonly ratio: number }

function calculate(
  question: Question,
  ratioOf: (metrics: ReadonlyMap<string, PodMetric>) => Ratio,
  fallback: (pod: string) => number,
): Calculated {
  const { pods, current, tolerances } = question
  if (pods.length === 0) throw new CalculationError('no pods returned by selector while calculating replica count')
  const { metrics, ready, unready, missing } = grouped(question)
  if (metrics.size === 0)
    throw new CalculationError('did not receive metrics for targeted pods (pods might be unready)')
  const { ratio, ...reported } = ratioOf(metrics)
  const isEnough = (one: number) => 1 - tolerances.down <= one && one <= 1 + tolerances.up
  const countsUnready = unready.length > 0 && ratio > 1
  const conclude = (usage: Ratio, count: number, isUncertain = false): Calculated => {
    const result = Math.ceil(usage.ratio * count)
    const hold = isEnough(usage.ratio) ? 'tolerance' : isUncertain ? 'uncertain' : undefined
    const notes: Calculated['notes'] = {
      [ratio > 1 ? 'idle' : 'busy']: count - ready,
      skipped: countsUnready ? 0 : unready.length,
      isAbove: ratio > 1 + tolerances.up,
      hold: result === current ? undefined : hold,
    }
    return { ...reported, replicas: hold ? current : result, terms: { pods: count, usage, result }, notes }
  }
  if (!countsUnready && missing.length === 0) return conclude({ ratio, ...reported }, ready)
  const nothing = { value: 0, timestampMs: 0, windowMs: 0 }
  // Pods without metrics count as fully used when scaling down, and as idle when scaling up.
  for (const name of missing)
    if (ratio < 1) metrics.set(name, { ...nothing, value: fallback(name) })
    else if (ratio > 1) metrics.set(name, nothing)
  if (countsUnready) for (const name of unready) metrics.set(name, nothing)
  const usage = ratioOf(metrics)
  const changed = usage.ratio
  const isReversed = (ratio < 1 && changed > 1) || (ratio > 1 && changed < 1)
  const replicas = Math.ceil(changed * metrics.size)
  const isBackwards = (changed < 1 && replicas > current) || (changed > 1 && replicas < current)
  return conclude(usage, metrics.size, isReversed || isBackwards)
}

/** Like groupPods; the metrics are those of pods that count as ready. */
function grouped({ pods, metrics, resource, nowMs }: Question) {
  const counted = new Map(metrics)
  const [unready, missing]: [string[], string[]] = [[], []]
  let ready = 0
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata
    const phase = pod.status?.phase
    const metric = metrics.get(name)
    if (deletionTimestamp !== undefined || phase === 'Failed') counted.delete(name)
    else if (phase === 'Pending') {
      unready.push(name)
      counted.delete(name)
    } else if (metric === undefined) missing.push(name)
    else if (resource === 'cpu' && isUnready(pod, metric, nowMs)) {
      unready.push(name)
      counted.delete(name)
    } else ready++
  }
  return { metrics: counted, ready, unready, missing }
}

/** A pod's usage during startup is not representative. */
function isUnready(pod: Pod, metric: PodMetric, nowMs: number): boolean {
  const condition = podCondition(pod, 'Ready')
  const startedMs = Date.parse(pod.status?.startTime ?? '')
  if (condition === undefined || Number.isNaN(startedMs)) return true
  const isDown = condition.status === 'False'
  const changedMs = Date.parse(condition.lastTransitionTime ?? '')
  if (startedMs + initializationMs > nowMs) return isDown || metric.timestampMs < changedMs + metric.windowMs
  return isDown && startedMs + initialReadinessMs > changedMs
}

function requestOf({ metadata, spec }: Pod, resource: string, container: string): number {
  if (container === '' && spec.resources?.requests) {
    const request = podAmounts({ spec }, 'requests').get(resource)
    if (!request) throw new CalculationError(`missing pod-level request for ${resource} in Pod ${metadata.name}`)
    return milliValue(formatQuantity(request))
  }
  let sum = 0
  const sidecars = (spec.initContainers ?? []).filter((one) => one.restartPolicy === 'Always')
  for (const one of [...spec.containers, ...sidecars]) {
    if (container !== '' && one.name !== container) continue
    const request = one.resources?.requests?.[resource]
    if (request === undefined)
      throw new CalculationError(`missing request for ${resource} in container ${one.name} of Pod ${metadata.name}`)
    sum += milliValue(request)
  }
  return sum
}

// The lanes that a chart can have, and when each has something to say.
import type { Lane, Layer } from '#common/drawing/chart/lanes.ts'
import { chartText } from '#src/i18n/explain/views/chart.ts'
import type { ChartModel, Values } from '#workers/contract/chart.ts'
import type { Reader } from '../kit/scene-picture.ts'
import { controllerAnnotations, failureAnnotations } from './annotations.ts'
import { countText, cpuText, latencyText, mebibyte, memoryText } from './units.ts'

/** From top to bottom. */
export const laneNames = ['requests', 'latency', 'cpu', 'memory', 'pods'] as const
export type LaneName = (typeof laneNames)[number]

/** `step` is that of the cursor. Undefined if nothing of the kind was measured. */
type LaneOf = (chart: ChartModel, step: number, words: Reader['text']) => Lane | undefined

export const peakOf = (values: Values = []): number => Math.max(0, ...values.map(Number))
const noValue = '–'

/** Leaves out a layer without values. */
function layers(...all: readonly (Omit<Layer, 'values'> & { readonly values: Values | undefined })[]): Layer[] {
  return all.flatMap(({ values, ...layer }) => (values ? { ...layer, values } : []))
}

const requests: LaneOf = (chart, step, words) => {
  if (!chart.requests) return undefined
  const text = words(chartText)
  const { succeeded, failed } = chart.requests
  const all = succeeded.map((rate, index) => Number(rate) + Number(failed[index]))
  const format = (rate: number): string => text.perSecond(countText(rate))
  return {
    title: text.lanes.requests,
    reading: format(all[step] ?? 0),
    ...(failed[step] && { remark: text.failing(format(failed[step])), health: 'failed' }),
    format,
    minTop: 1,
    main: succeeded,
    layers: [
      { style: 'succeeded', values: succeeded, base: 0, label: text.ends.succeeded },
      { style: 'failed', values: all, base: succeeded, label: failed.at(-1) ? text.ends.failed : undefined },
    ],
    annotations: failureAnnotations(chart, words),
  }
}

const latency: LaneOf = ({ requests: sent }, step, words) => {
  if (!sent) return undefined
  const text = words(chartText)
  const [median, p95] = [sent.medianMs[step], sent.p95Ms[step]]
  return {
    title: text.lanes.latency,
    reading: median ? latencyText(median) : noValue,
    remark: p95 ? `95%: ${latencyText(p95)}` : undefined,
    format: latencyText,
    minTop: 50,
    main: sent.p95Ms,
    layers: [
      { style: 'thin-line', values: sent.p95Ms, label: text.ends.p95 },
      { style: 'line', values: sent.medianMs, label: text.ends.median },
    ],
    annotations: [],
  }
}

const pods: LaneOf = (chart, step, words) => {
  const { wanted, existing, ready, serving, servingEarlier, minAvailable, maxExisting, maxReplicas } = chart.series
  if (!existing || !ready) return undefined
  const text = words(chartText)
  const { ends } = text
  // A worker listens on no port, so only its readiness says anything.
  const isServer = peakOf(serving) > 0 || chart.requests !== undefined
  const working = (isServer && serving) || ready
  const impaired = Number(ready[step]) - Number(working[step])
  const [newest = isServer ? ends.serving : ends.ready, earlier = ends.earlier] = chart.revisions ?? []
  return {
    title: text.lanes.pods,
    reading: text.readyOf(Number(ready[step]), Number((wanted ?? existing)[step])),
    ...(impaired > 0 ? { remark: text.cannotAnswer(impaired), health: 'pending' } : { remark: text.ready }),
    format: text.podCount,
    minTop: 4,
    main: working,
    layers: layers(
      { style: 'bound', values: maxReplicas, label: ends.maxReplicas, isOptional: true },
      { style: 'bound', values: maxExisting, label: ends.maxExisting },
      { style: 'waiting', values: existing, base: ready, label: ends.starting },
      { style: 'impaired', values: ready, base: working, label: ends.impaired },
      { style: 'earlier', values: servingEarlier, base: 0, label: earlier },
      { style: 'own', values: working, base: servingEarlier ?? 0, label: newest },
      { style: 'bound', values: minAvailable, label: ends.minAvailable },
      { style: 'line', values: wanted, label: ends.wanted },
    ),
    annotations: controllerAnnotations(chart, ['autoscale', 'liveness-kill', 'unready', 'wait'], words),
  }
}

function usageLane(resource: 'cpu' | 'memory'): LaneOf {
  return (chart, step, words) => {
    const { series, subject } = chart
    const used = series[resource]
    if (!used) return undefined
    const text = words(chartText)
    const { ends } = text
    const [isCpu, isWorkload] = [resource === 'cpu', subject?.type === 'workload']
    const format = isCpu ? cpuText : memoryText
    const throttled = isCpu && series.throttled?.map((share, index) => (share && share >= 0.1 ? (used[index] ?? 0) : 0))
    const percent = isCpu ? Math.round(100 * Number(series.throttled?.[step] ?? 0)) : 0
    const bound = (
      name: 'Request' | 'Limit' | 'Capacity' | 'Target',
      word: string,
    ): Pick<Layer, 'label'> & { values: Values | undefined } => {
      const values = series[`${resource}${name}`]
      return { values, label: `${word} ${format(Number(values?.at(-1)))}` }
    }
    const own = isCpu ? (['liveness-kill', 'unready', 'wait'] as const) : (['oom-kill'] as const)
    return {
      title: isCpu && isWorkload ? text.cpuPerPod : text.lanes[resource],
      reading: used[step] === null ? noValue : format(used[step] ?? 0),
      ...(percent >= 10 && { remark: text.throttledShare(percent), health: 'pending' }),
      ...(!isCpu && isWorkload && { remark: text.fullestPod }),
      format,
      minTop: isCpu ? 10 : 10 * mebibyte,
      main: used,
      unit: isCpu ? 1 : peakOf(series.memoryCapacity ?? series.memoryLimit) >= 2 ** 31 ? 2 ** 30 : mebibyte,
      layers: layers(
        { style: 'earlier', values: used, base: 0 },
        {
          style: 'impaired',
          values: throttled || undefined,
          base: throttled ? throttled.map((one) => one * 0.8) : 0,
          label: ends.throttled,
        },
        { style: 'bound', ...bound('Request', ends.request), isOptional: true },
        { style: 'thin-line', values: series[`${resource}Seen`], label: ends.seen },
        { style: 'own-line', values: used, label: ends.used },
        { style: 'limit', ...bound('Capacity', ends.capacity) },
        { style: 'limit', ...bound('Limit', ends.limit) },
        { style: 'bound', ...bound('Target', ends.target) },
      ),
      annotations: isCpu && isWorkload ? [] : controllerAnnotations(chart, own, words),
    }
  }
}

export const lanesByName: Readonly<Record<LaneName, LaneOf>> = {
  requests,
  latency,
  cpu: usageLane('cpu'),
  memory: usageLane('memory'),
  pods,
}

export function hasLane({ requests, series }: ChartModel, name: LaneName): boolean {
  return Boolean(name === 'requests' || name === 'latency' ? requests : series[name === 'pods' ? 'existing' : name])
}

/** Those that have something to say, the most important first. */
export function tellingLanes({ requests: sent, series, events }: ChartModel): LaneName[] {
  const isNear = (resource: 'cpu' | 'memory'): boolean => {
    const bound = series[`${resource}Limit`] ?? series[`${resource}Capacity`]
    return (
      series[`${resource}Target`] !== undefined ||
      (series[resource] ?? []).some((used, step) => bound?.[step] && Number(used) >= 0.7 * bound[step])
    )
  }
  const medians = sent?.medianMs.filter((ms) => ms !== null) ?? []
  const telling: Readonly<Record<LaneName, unknown>> = {
    requests: sent,
    memory: isNear('memory') || events.some(({ type }) => type === 'oom-kill'),
    pods: series.existing && (sent || series.maxReplicas || events.some(({ type }) => type === 'oom-kill')),
    cpu: isNear('cpu') || peakOf(series.throttled) >= 0.1,
    latency: peakOf(sent?.p95Ms) > Math.max(100, 3 * Math.min(...medians)),
  }
  return (Object.keys(telling) as LaneName[]).filter((name) => telling[name])
}

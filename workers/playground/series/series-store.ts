// The series and events of a run, by subject. Every list is bounded, and so is the number of subjects that no longer exist.
import type { ChartEvent, ChartSubject, Wait } from '../../contract/chart.ts'
import { Gauge, type GaugePoint } from './gauge.ts'
import { type RequestPoint, RequestSeries } from './request-series.ts'

/** `type:name` of a {@link ChartSubject}, or `actions`. */
export type SubjectKey = string

export type SavedSeries =
  | { readonly key: SubjectKey; readonly gauges: Record<string, GaugePoint[]>; readonly events: ChartEvent[] }
  | { readonly target: string; readonly points: RequestPoint[] }

export const actionsKey = 'actions'
const maxEvents = 300
const maxRetired = 200
const maxTargets = 20
/** A checkpoint is written often, so it merges the usage of CPU and memory further. No result rests on that. */
const savedPoints = 300
const maxSavedSubjects = 100

export function keyOfSubject({ type, name }: ChartSubject): SubjectKey {
  return `${type}:${name}`
}

export class SubjectSeries {
  /** By quantity. */
  readonly gauges = new Map<string, Gauge>()
  events: ChartEvent[] = []

  set(atMs: number, values: Readonly<Record<string, number | undefined>>): void {
    for (const name in values) {
      const value = values[name]
      if (value !== undefined && !this.gauges.has(name)) this.gauges.set(name, new Gauge())
      this.gauges.get(name)?.set(atMs, value)
    }
  }

  add(event: ChartEvent): void {
    if (this.events.push(event) > maxEvents) this.events.shift()
  }

  /** Begins or ends a wait. Returns whether that changed anything. */
  setWaiting(wait: Wait, isWaiting: boolean, atMs: number): boolean {
    const index = this.events.findLastIndex((one) => one.type === 'wait' && one.wait === wait && !one.untilMs)
    const open = this.events[index]
    if (open && !isWaiting) this.events[index] = { type: 'wait', wait, atMs: open.atMs, untilMs: atMs }
    if (!open && isWaiting) this.add({ type: 'wait', wait, atMs })
    return (open !== undefined) !== isWaiting
  }
}

export class SeriesStore {
  readonly subjects = new Map<SubjectKey, SubjectSeries>()
  /** By the target of traffic. */
  readonly requests = new Map<string, RequestSeries>()
  /** Oldest first. */
  readonly #retired = new Set<SubjectKey>()

  of(key: SubjectKey): SubjectSeries {
    const subject = this.subjects.get(key) ?? new SubjectSeries()
    this.subjects.set(key, subject)
    this.#retired.delete(key)
    return subject
  }

  requestsTo(target: string): RequestSeries {
    const known = this.requests.get(target)
    if (known) return known
    const [oldest = ''] = this.requests.keys()
    if (this.requests.size >= maxTargets) this.requests.delete(oldest)
    const series = new RequestSeries()
    this.requests.set(target, series)
    return series
  }

  /** The subject is gone. Its series stay for a while, for the past. */
  retire(key: SubjectKey, atMs: number): void {
    for (const gauge of this.subjects.get(key)?.gauges.values() ?? []) gauge.set(atMs, undefined)
    const [oldest = ''] = this.#retired.add(key)
    if (this.#retired.size <= maxRetired) return
    this.#retired.delete(oldest)
    this.subjects.delete(oldest)
  }

  /** Pods come last, and are the first to be left out. */
  save(): SavedSeries[] {
    const isPod = (key: SubjectKey): number => Number(key.startsWith('pod:'))
    const subjects = [...this.subjects]
      .filter(([key]) => !this.#retired.has(key))
      .sort(([a], [b]) => isPod(a) - isPod(b))
    return [
      ...[...this.requests].map(([target, series]) => ({ target, points: series.points })),
      ...subjects.slice(0, maxSavedSubjects).map(([key, { gauges, events }]) => ({
        key,
        gauges: Object.fromEntries(
          [...gauges].map(([name, gauge]) => [
            name,
            /^(cpu|memory|throttled)/.test(name) ? gauge.merged(savedPoints) : gauge.points,
          ]),
        ),
        events: [...events],
      })),
    ]
  }

  load(saved: readonly SavedSeries[]): void {
    for (const one of saved) {
      if ('target' in one) {
        this.requests.set(one.target, new RequestSeries(one.points))
        continue
      }
      const subject = this.of(one.key)
      subject.events = [...one.events]
      // Their order tells which revision is the newest.
      for (const [name, points] of Object.entries(one.gauges)) {
        subject.gauges.delete(name)
        subject.gauges.set(name, new Gauge(points))
      }
    }
  }
}

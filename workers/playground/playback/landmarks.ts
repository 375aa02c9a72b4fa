// The notable events on the timeline: user actions, faults, rollouts, and readiness changes of pods and nodes.
// The list is bounded, and outlives the trace records.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Fault } from '../../contract/fault.ts'
import type { Landmark } from '../../contract/timeline.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import { isHarmless } from '../harmless.ts'
import { isComponent, isOneShot } from '../projection/end-names.ts'

const most = 4_000
/** With more landmarks than this in a range, similar ones are merged. */
const maxReported = 500

type Write = Extract<TraceRecord, { type: 'write' }>
type Input = Extract<TraceRecord, { type: 'input' }>
type Mutable<T> = { -readonly [K in keyof T]: T[K] }
/** The status fields that show the progress of a Deployment, StatefulSet or DaemonSet. */
type Status = {
  readonly observedGeneration?: number
  readonly replicas?: number
  readonly updatedReplicas?: number
  readonly availableReplicas?: number
  readonly desiredNumberScheduled?: number
  readonly updatedNumberScheduled?: number
  readonly numberAvailable?: number
}

export class Landmarks {
  #marks: Mutable<Landmark>[] = []
  /** By UID: the last readiness of each pod and node, and below, the rollouts in progress. */
  readonly #ready = new Map<string, boolean>()
  readonly #rollouts = new Map<string, Mutable<Landmark>>()

  /** Oldest first. If there are too many, those of one type in each of `parts` equal intervals are merged. */
  between(fromMs: number, toMs: number, parts: number): readonly Landmark[] {
    const marks = this.#marks.filter(({ atMs, endMs = atMs }) => atMs <= toMs && endMs >= fromMs)
    if (marks.length <= maxReported) return marks
    const merged = new Map<string, Mutable<Landmark>>()
    for (const mark of marks) {
      const part = Math.floor(((mark.atMs - fromMs) / (toMs - fromMs)) * parts)
      const key = mark.endMs === undefined ? `${part} ${mark.lane} ${mark.what}` : `${mark.record}`
      const known = merged.get(key)
      if (known) known.count = (known.count ?? 1) + 1
      else merged.set(key, { ...mark })
    }
    return [...merged.values()]
  }

  /** The user's inputs, oldest first. */
  inputs(untilMs: number): readonly Landmark[] {
    return this.#marks.filter(
      ({ atMs, lane, what }) => atMs <= untilMs && /^(you|fault)$/.test(lane) && what !== 'panicked',
    )
  }

  dropUntil(untilMs: number): void {
    this.#marks = this.#marks.filter(({ atMs }) => atMs > untilMs)
  }

  see(record: TraceRecord): void {
    switch (record.type) {
      case 'input':
        return this.#seeInput(record)
      case 'process':
        if (record.change === 'panicked' && isComponent(record.program) && !isOneShot(record.program))
          this.#add(record, 'fault', 'panicked', { machine: record.machine, program: record.program })
        return
      case 'write':
        return this.#seeWrite(record)
      default:
        return
    }
  }

  #seeInput(record: Input): void {
    const mark = inputLandmark(record)
    if (mark) this.#add(record, mark.lane, mark.what, mark.values)
  }

  #seeWrite(record: Write): void {
    const { kind, uid } = record.ref
    if (record.verb === 'deleted') {
      this.#ready.delete(uid)
      const rollout = this.#rollouts.get(uid)
      if (rollout) this.#end(uid, rollout, record.atMs)
    } else if (kind === 'Pod' || kind === 'Node') this.#seeReady(record, kind)
    else if (kind === 'Deployment' || kind === 'StatefulSet' || kind === 'DaemonSet') this.#seeRollout(record)
  }

  #seeReady(record: Write, kind: 'Pod' | 'Node'): void {
    const { uid, namespace, name } = record.ref
    const status = (record.object as KubeObject & { status?: { conditions?: readonly Condition[] } }).status
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True'
    const before = this.#ready.get(uid)
    if (before === ready || (before === undefined && !ready)) return
    this.#ready.set(uid, ready)
    // Skip system pods, and terminating pods, which are expected to become unready.
    if (kind === 'Pod' && namespace === 'kube-system') return
    if (kind === 'Pod' && !ready && (record.object as KubeObject).metadata.deletionTimestamp) return
    this.#add(record, kind === 'Pod' ? 'pod' : 'node', ready ? 'ready' : 'unready', { namespace, name })
  }

  #seeRollout(record: Write): void {
    const { uid, kind, namespace, name } = record.ref
    const object = record.object as KubeObject & { metadata: { generation?: number }; status?: Status }
    if (namespace === 'kube-system' || controllerOf(object)) return
    const isOver = isRolledOut(object.metadata.generation ?? 0, object.status ?? {})
    const rollout = this.#rollouts.get(uid)
    if (!rollout && !isOver) {
      const begun = this.#add(record, 'rollout', 'rollout', { kind, namespace, name })
      this.#rollouts.set(uid, begun)
    } else if (rollout && isOver) this.#end(uid, rollout, record.atMs)
  }

  #end(uid: string, rollout: Mutable<Landmark>, atMs: number): void {
    this.#rollouts.delete(uid)
    rollout.endMs = atMs
  }

  #add(
    record: TraceRecord,
    lane: Landmark['lane'],
    what: string,
    values: Readonly<Record<string, string | number>>,
  ): Mutable<Landmark> {
    const about = record.type === 'write' ? record.ref.uid : ''
    const mark: Mutable<Landmark> = { record: record.id, atMs: record.atMs, lane, what, values, about }
    this.#marks.push(mark)
    if (this.#marks.length > most * 1.2) this.#marks = this.#marks.slice(-most)
    return mark
  }
}

export function inputLandmark({ input, detail }: Input): Pick<Landmark, 'lane' | 'what' | 'values'> | undefined {
  if (input === 'chaos') {
    const fault = detail as Fault
    const { type, ...rest } = fault
    const values: Record<string, string | number> = {}
    for (const [name, value] of Object.entries(rest))
      if (typeof value !== 'object') values[name] = typeof value === 'boolean' ? Number(value) : value
    return { lane: isHarmless(fault) ? 'you' : 'fault', what: type, values }
  }
  if (input === 'apply') {
    const { file = '', isEdit } = detail as { file?: string; isEdit?: true }
    return { lane: 'you', what: input, values: { file, ...(isEdit && { verb: 'edit' }) } }
  }
  if (input === 'machine') return { lane: 'you', what: input, values: detail as Record<string, string> }
  if (input === 'exec') return { lane: 'you', what: input, values: { line: String(detail) } }
  // Of an external client's requests, only writes are notable.
  if (input === 'request' && !/^(GET|HEAD|OPTIONS) /.test(String(detail)))
    return { lane: 'you', what: input, values: { path: String(detail) } }
  return undefined
}

type Condition = { readonly type: string; readonly status: string }

function isRolledOut(generation: number, status: Status): boolean {
  if ((status.observedGeneration ?? 0) < generation) return false
  const wanted = status.desiredNumberScheduled ?? status.replicas ?? 0
  const updated = status.updatedNumberScheduled ?? status.updatedReplicas ?? 0
  const available = status.numberAvailable ?? status.availableReplicas ?? 0
  return updated >= wanted && available >= wanted
}

// Folds the trace into series. It sets no timer and writes nothing, so they are the same at every speed and leave the run's hash alone.
// A record only marks what it concerns. That is measured once, when the record's instant is over.
import { mayChange } from '#common/lesson/command-effect.ts'
import { findCondition } from '../../apimachinery/find-condition.ts'
import { controllerOf, type KubeObject, keyOf } from '../../apimachinery/object.ts'
import type { HorizontalPodAutoscaler } from '../../apis/autoscaling/v2-types.ts'
import { isPodReady } from '../../apis/core/pod/conditions.ts'
import { workloadOf } from '../../apis/core/pod/workload-of.ts'
import type { Node, Pod } from '../../apis/core/types.ts'
import type { MachineReport } from '../../cluster/explain/report-machines.ts'
import type { ChartEvent, Loss, Wait } from '../../contract/chart.ts'
import type { TrafficFault } from '../../contract/fault.ts'
import type { ContainerReport } from '../../protocols/container-report.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import type { TraceRecord } from '../../simulation/trace.ts'
import { isInfrastructureNamespace } from '../infrastructure-namespaces.ts'
import { inputLandmark } from '../playback/landmarks.ts'
import { changesOnlyCosts } from '../traffic/request-costs.ts'
import type { Workload } from '../views/workload/workload.ts'
import { Gauge } from './gauge.ts'
import {
  isServing,
  isStabilizing,
  type MeasuredPod,
  measureNode,
  measurePod,
  measureWorkload,
  revisionOf,
  usageByPod,
} from './measure.ts'
import { actionsKey, type SavedSeries, SeriesStore, type SubjectSeries } from './series-store.ts'

/** The pods of one workload, by UID and in order of creation. */
type Group = {
  readonly key: string
  readonly pods: Map<string, Pod>
  workload?: Workload | undefined
  autoscaler?: HorizontalPodAutoscaler | undefined
  /** One of its pods has listened on a port. */
  isServer?: boolean
  isSettled?: boolean
  /** Until then, a failing readiness probe is no news. */
  unreadyUntilMs?: number
}

/** Followed by the revision's hash and images. The newest revision comes last among a subject's gauges. */
export const revisionPrefix = 'serving '
const maxRevisions = 10
const maxLineLength = 500
const maxEdges = 100
const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController']

export class SeriesLog {
  readonly #store = new SeriesStore()
  readonly #simulation: Simulation
  readonly #groups = new Map<string, Group>()
  /** By the UID of each of their pods. */
  readonly #groupsByPod = new Map<string, Group>()
  readonly #reports = new Map<string, MachineReport>()
  /** By `namespace/name` of a pod: the machine that last reported it. */
  readonly #machinesByPod = new Map<string, string>()
  readonly #dueGroups = new Set<Group>()
  readonly #dueMachines = new Set<string>()
  /** The seconds at which the latest results may begin or end. */
  readonly #edges: number[] = []
  #lastTraffic: TrafficFault | undefined
  #dueAtMs = 0
  /** What a restored cluster shows before this time is the restart of its programs. */
  #resumesAtMs = 0

  /** Create it before the machines are first reported. */
  constructor(simulation: Simulation) {
    this.#simulation = simulation
    this.#dueAtMs = simulation.agenda.nowMs
    simulation.trace.subscribe((record) => this.#see(record))
    for (const [group, kind] of [
      ['', 'Pod'],
      ['autoscaling', 'HorizontalPodAutoscaler'],
      ...workloadKinds.map((one) => ['apps', one]),
    ] as const)
      for (const object of simulation.trace.storedObjects(group, kind))
        this.#seeObject(kind, object as KubeObject, false)
  }

  /** Up to the present. */
  get store(): SeriesStore {
    this.#measure()
    return this.#store
  }

  addRequest(target: string, doneAtMs: number, latencyMs: number, loss: Loss | undefined): void {
    this.#store.requestsTo(target).add(doneAtMs, latencyMs, loss, this.#edges)
  }

  resume(saved: readonly SavedSeries[], atMs: number): void {
    this.#store.load(saved)
    this.#store.of(actionsKey).add({ type: 'reopened', atMs })
    this.#resumesAtMs = atMs
  }

  #see(record: TraceRecord): void {
    if (record.atMs > this.#dueAtMs) {
      this.#measure()
      this.#dueAtMs = record.atMs
    }
    switch (record.type) {
      case 'write':
        return this.#seeObject(record.ref.kind, record.object as KubeObject, record.verb === 'deleted')
      case 'state':
        if (record.source.startsWith('report:')) this.#seeReport(record.source.slice(7), record.state as MachineReport)
        else if (record.source.endsWith('/container')) this.#seeContainer(record.state as ContainerReport)
        return
      case 'decision':
        if (record.decision === 'scale' && record.about?.kind === 'HorizontalPodAutoscaler') {
          const { from, to } = record.detail as { from: number; to: number }
          const group = [...this.#groups.values()].find((one) => one.autoscaler?.metadata.uid === record.about?.uid)
          this.#addTo(group, { type: 'autoscale', atMs: record.atMs, from, to })
        } else if (record.decision === 'evict') {
          const group = this.#groupsByPod.get(record.about?.uid ?? '')
          if (group) this.#store.of(group.key).setWaiting('toleration', false, record.atMs)
        }
        return
      case 'input':
        return this.#seeInput(record)
      default:
        return
    }
  }

  #seeInput(record: Extract<TraceRecord, { type: 'input' }>): void {
    const { atMs } = record
    const action = inputLandmark(record)
    if (!action) return
    const { line, machine, on, cut } = action.values
    if (line !== undefined && !mayChange(String(line))) return
    // Cutting a line in the middle could leave a part of a secret that no mask finds.
    const values = String(line).length > maxLineLength ? { line: String(line).split(/\s/, 2).join(' ') } : action.values
    const traffic = action.what === 'traffic' && (record.detail as TrafficFault)
    const isCost = traffic && this.#lastTraffic && changesOnlyCosts(this.#lastTraffic, traffic)
    this.#lastTraffic = traffic || this.#lastTraffic
    this.#store
      .of(actionsKey)
      .add({ type: 'action', atMs, ...action, values: { ...values, ...(isCost && { isCost: 1 }) } })
    this.#addEdge(Math.floor(atMs / 1000))
    if (action.what !== 'power' && action.what !== 'partition') return
    const isLost = on === 0 || cut === 1
    this.#store.of(`node:${machine}`).setWaiting('not-ready', isLost, atMs)
    for (const group of this.#groupsOn(String(machine))) {
      this.#dueGroups.add(group)
      this.#setWaiting(group, 'not-ready', isLost)
    }
  }

  #addEdge(second: number): void {
    if (!this.#edges.includes(1000 * second) && this.#edges.push(1000 * second) > maxEdges) this.#edges.shift()
  }

  #seeObject(kind: string, object: KubeObject, isGone: boolean): void {
    if (kind === 'Node') return this.#seeNode(object as Node, isGone)
    const isAutoscaler = kind === 'HorizontalPodAutoscaler'
    if (kind !== 'Pod' && !isAutoscaler && !workloadKinds.includes(kind)) return
    const { namespace = '' } = object.metadata
    if (isInfrastructureNamespace(namespace)) return
    if (kind === 'Pod') return this.#seePod(object as Pod, isGone)
    if (isAutoscaler) {
      const autoscaler = object as HorizontalPodAutoscaler
      const group = this.#group(`${namespace}/${autoscaler.spec.scaleTargetRef.name}`)
      group.autoscaler = isGone ? undefined : autoscaler
      const lacksMetrics = /^FailedGet/.test(findCondition(autoscaler.status, 'ScalingActive')?.reason ?? '')
      this.#setWaiting(group, 'no-metrics', !isGone && lacksMetrics)
      this.#setWaiting(group, 'stabilization', !isGone && !lacksMetrics && isStabilizing(autoscaler))
    } else if (controllerOf(object)?.kind !== 'Deployment')
      this.#group(keyOf(object)).workload = isGone ? undefined : (object as Workload)
  }

  #seePod(pod: Pod, isGone: boolean): void {
    const { uid = '', namespace } = pod.metadata
    const former = this.#groupsByPod.get(uid)
    const before = former?.pods.get(uid)
    const group = this.#group(`${namespace}/${workloadOf(pod).name}`)
    if (former && (isGone || former !== group)) {
      former.pods.delete(uid)
      this.#dueGroups.add(former)
    }
    if (isGone) {
      this.#groupsByPod.delete(uid)
      this.#machinesByPod.delete(keyOf(pod))
      return this.#store.retire(`pod:${keyOf(pod)}`, this.#dueAtMs)
    }
    group.pods.set(uid, pod)
    this.#groupsByPod.set(uid, group)
    if (!before) promote(this.#store.of(group.key), revisionName(pod))
    else if (oomKills(pod).some((id) => !oomKills(before).includes(id)))
      this.#addTo(group, { type: 'oom-kill', atMs: this.#dueAtMs }, pod)
  }

  #seeNode({ metadata: { name }, spec, status }: Node, isGone: boolean): void {
    const isTainted =
      !isGone &&
      spec?.taints?.some(({ effect, key }) => effect === 'NoExecute' && key.startsWith('node.kubernetes.io/')) === true
    const node = this.#store.of(`node:${name}`)
    const isDown = isGone || findCondition(status, 'Ready')?.status !== 'True'
    if (isDown && node.setWaiting('not-ready', false, this.#dueAtMs))
      for (const group of this.#groupsOn(name)) this.#setWaiting(group, 'not-ready', false)
    if (node.setWaiting('toleration', isTainted, this.#dueAtMs))
      for (const group of this.#groupsOn(name))
        this.#setWaiting(group, 'toleration', isTainted && group.workload?.kind !== 'DaemonSet')
  }

  #seeReport(machine: string, report: MachineReport): void {
    this.#reports.set(machine, report)
    this.#dueMachines.add(machine)
    for (const pod of usageByPod(report).keys()) this.#machinesByPod.set(pod, machine)
  }

  #seeContainer({ pod: { uid = '' }, event }: ContainerReport): void {
    const [group, atMs] = [this.#groupsByPod.get(uid), this.#dueAtMs]
    const pod = group?.pods.get(uid)
    if (!group || !pod) return
    if (event.type === 'back-off')
      this.#addTo(group, { type: 'wait', wait: 'back-off', atMs, untilMs: atMs + event.waitMs }, pod)
    if (event.type !== 'probe' || event.hasPassed || !event.isDecisive || pod.metadata.deletionTimestamp) return
    if (event.kind === 'Liveness') this.#addTo(group, { type: 'liveness-kill', atMs }, pod)
    if (event.kind !== 'Readiness' || !isPodReady(pod)) return
    if (atMs >= (group.unreadyUntilMs ?? 0)) this.#addTo(group, { type: 'unready', atMs }, pod)
    group.unreadyUntilMs = atMs + 60_000
  }

  #addTo(group: Group | undefined, event: ChartEvent, pod?: Pod): void {
    if (group) this.#store.of(group.key).add(event)
    if (pod) this.#store.of(`pod:${keyOf(pod)}`).add(event)
  }

  #setWaiting(group: Group, wait: Wait, isWaiting: boolean): void {
    this.#store.of(group.key).setWaiting(wait, isWaiting, this.#dueAtMs)
  }

  /** Marks it as due. */
  #group(name: string): Group {
    const key = `workload:${name}`
    const group = this.#groups.get(key) ?? { key, pods: new Map() }
    this.#groups.set(key, group)
    this.#dueGroups.add(group)
    return group
  }

  #groupsOn(machine: string): Group[] {
    return [...this.#groups.values()].filter(({ pods }) =>
      [...pods.values()].some((pod) => this.#machineOf(pod) === machine),
    )
  }

  #machineOf(pod: Pod): string {
    return this.#machinesByPod.get(keyOf(pod)) ?? pod.spec.nodeName ?? ''
  }

  #measure(): void {
    const atMs = this.#dueAtMs
    if (this.#dueGroups.size + this.#dueMachines.size === 0 || atMs < this.#resumesAtMs) return
    const { network } = this.#simulation
    for (const name of this.#dueMachines) {
      const [machine, report] = [this.#simulation.machine(name), this.#reports.get(name)]
      if (machine && report) this.#store.of(`node:${name}`).set(atMs, measureNode(machine, report))
    }
    for (const group of this.#groups.values()) {
      const pods = [...group.pods.values()]
      if (
        !this.#dueGroups.has(group) &&
        !(this.#dueMachines.size > 0 && pods.some((pod) => this.#dueMachines.has(this.#machineOf(pod))))
      )
        continue
      const measured = pods.map((pod): MeasuredPod => {
        const machine = this.#machineOf(pod)
        const report = this.#reports.get(machine)
        const isCut = network.fault(machine, 'laptop')?.cut || network.fault('laptop', machine)?.cut
        return { pod, usage: report && usageByPod(report).get(keyOf(pod)), isReachable: !isCut }
      })
      this.#record(group, measured)
    }
    this.#dueGroups.clear()
    this.#dueMachines.clear()
  }

  #record(group: Group, pods: readonly MeasuredPod[]): void {
    const { key, workload, autoscaler } = group
    const atMs = this.#dueAtMs
    if (pods.length === 0 && !workload && !autoscaler) {
      this.#groups.delete(key)
      return this.#store.retire(key, atMs)
    }
    const subject = this.#store.of(key)
    const byRevision = Object.fromEntries(
      [...subject.gauges.keys()].filter((name) => name.startsWith(revisionPrefix)).map((name) => [name, 0]),
    )
    for (const one of pods) {
      if (isServing(one)) byRevision[revisionName(one.pod)] = (byRevision[revisionName(one.pod)] ?? 0) + 1
      if (this.#dueMachines.has(this.#machineOf(one.pod)))
        this.#store.of(`pod:${keyOf(one.pod)}`).set(atMs, measurePod(one))
    }
    const measures = measureWorkload(pods, workload, autoscaler)
    const { existing, ready, serving, wanted = existing, maxExisting } = measures
    group.isServer ||= Boolean(serving)
    const isSettled = existing === wanted && (group.isServer ? serving : ready) === wanted && maxExisting === undefined
    if (isSettled && group.isSettled === false) this.#addEdge(Math.ceil(atMs / 1000))
    group.isSettled = isSettled
    subject.set(atMs, { ...measures, ...byRevision, unsettled: Number(!isSettled) })
  }
}

function revisionName(pod: Pod): string {
  const images = pod.spec.containers.map(({ image = '' }) => image.replace(/@.*/, '').replace(/^.*\//, ''))
  return `${revisionPrefix}${revisionOf(pod)} ${images.join()}`
}

/** Makes it the newest revision, and forgets the oldest beyond the limit. */
function promote({ gauges }: SubjectSeries, revision: string): void {
  const gauge = gauges.get(revision) ?? new Gauge()
  gauges.delete(revision)
  gauges.set(revision, gauge)
  const revisions = [...gauges.keys()].filter((name) => name.startsWith(revisionPrefix))
  for (const name of revisions.slice(0, -maxRevisions)) gauges.delete(name)
}

/** The IDs of its containers that the OOM killer has taken. */
function oomKills({ status }: Pod): string[] {
  return (status?.containerStatuses ?? [])
    .flatMap(({ state, lastState }) => [state?.terminated, lastState?.terminated])
    .flatMap((exit) => (exit?.reason === 'OOMKilled' ? (exit.containerID ?? '') : []))
}

// The horizontal pod autoscaler: keeps its target within the replica bounds, and scales it on pod usage if a metrics API is
// available. Like pkg/controller/podautoscaler/horizontal.go.
import { deepEqual } from '#workers/apimachinery/deep-equal.ts'
import { keyOf, parseApiVersion } from '#workers/apimachinery/object.ts'
import type { Resource } from '#workers/apimachinery/resource.ts'
import type { Scale } from '#workers/apis/autoscaling/types.ts'
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerStatus,
} from '#workers/apis/autoscaling/v2-types.ts'
import {
  deployments,
  horizontalPodAutoscalers,
  replicaSets,
  replicationControllers,
  statefulSets,
} from '#workers/apis/resources.ts'
import type { EventRecorder } from '#workers/client-go/event-recorder.ts'
import type { Informer } from '#workers/client-go/informer.ts'
import { ApiError, pathOf, type RestClient } from '#workers/client-go/rest-client.ts'
import { WorkQueue } from '#workers/client-go/work-queue.ts'
import { type AutoscalerReport, autoscalerTopic } from '#workers/protocols/autoscaler-report.ts'
import type { Host } from '#workers/simulation/host.ts'
import { discoverResources } from '../../api-resources.ts'
import { type ControllerContext, traceRef } from '../../controller-context.ts'
import { podInformer } from '../../pod-indexes.ts'
import { WrittenVersions } from '../../written-versions.ts'
import { MetricsReader, type Proposal } from './metrics-reader.ts'
import { type Allowed, ScalingHistory } from './scaling-rules.ts'
import { SelectingAutoscalers } from './selecting-autoscalers.ts'

/** Common scale targets, which need no discovery. */
const wellKnown: Readonly<Record<string, Resource>> = {
  'apps/Deployment': deployments,
  'apps/ReplicaSet': replicaSets,
  'apps/StatefulSet': statefulSets,
  '/ReplicationController': replicationControllers,
}

type Condition = Omit<HorizontalPodAutoscalerCondition, 'lastTransitionTime'>
/** The resolved scale target. */
type Target = { readonly resource: Resource; readonly scale: Scale }

export function startHorizontalPodAutoscaler(context: ControllerContext): void {
  const controller = new AutoscalerController(context)
  const { queue } = controller
  context.run({ name: 'horizontal-pod-autoscaler', queue, workers: 5, reconcile: (key) => controller.reconcile(key) })
}

class AutoscalerController {
  readonly queue: WorkQueue
  readonly #host: Host
  readonly #client: RestClient
  readonly #recorder: EventRecorder
  readonly #metrics: MetricsReader
  readonly #selecting: SelectingAutoscalers
  readonly #autoscalers: Informer<HorizontalPodAutoscaler>
  readonly #flags: ControllerContext['flags']
  readonly #written = new WrittenVersions()
  readonly #histories = new Map<string, ScalingHistory>()

  constructor(context: ControllerContext) {
    const { host, informers } = context
    this.#host = host
    this.#flags = context.flags
    this.#client = context.client('horizontal-pod-autoscaler')
    this.#recorder = context.recorder('horizontal-pod-autoscaler', this.#client)
    this.#metrics = new MetricsReader(host, this.#client, informers)
    this.#selecting = new SelectingAutoscalers(podInformer(informers))
    this.queue = new WorkQueue(host, 'horizontal-pod-autoscaler')
    this.#autoscalers = informers.informer<HorizontalPodAutoscaler>(horizontalPodAutoscalers)
    this.#autoscalers.addHandler({
      onAdd: (autoscaler) => this.queue.add(keyOf(autoscaler)),
      onUpdate: (old, autoscaler) => {
        if (old.metadata.generation !== autoscaler.metadata.generation) this.queue.add(keyOf(autoscaler))
      },
      onDelete: (autoscaler) => {
        this.#written.forget(autoscaler)
        this.#selecting.forget(autoscaler)
        this.#histories.delete(keyOf(autoscaler))
      },
    })
  }

  async reconcile(key: string): Promise<void> {
    const autoscaler = this.#autoscalers.get(key)
    if (autoscaler === undefined) return
    try {
      await this.#sync(autoscaler)
    } finally {
      // Counted from the end of the sync, so that a scale event is then as old as the shortest policy period.
      this.queue.addAfter(key, this.#flags.autoscalerSyncMs)
    }
  }

  async #sync(autoscaler: HorizontalPodAutoscaler): Promise<void> {
    if (this.#written.isStale(autoscaler)) return
    const state = new State(this.#host, autoscaler)
    const target = await this.#targetOf(autoscaler, state)
    if (target !== undefined) await this.#scale(autoscaler, target, state)
    const report: AutoscalerReport = { uid: autoscaler.metadata.uid ?? '', autoscaling: state.autoscaling }
    this.#host.trace.state(report, autoscalerTopic)
    if (deepEqual(state.status, autoscaler.status)) return
    const { status } = state
    this.#written.note(await this.#client.updateStatus(horizontalPodAutoscalers, { ...autoscaler, status }))
  }

  async #targetOf(autoscaler: HorizontalPodAutoscaler, state: State): Promise<Target | undefined> {
    const { kind, name, apiVersion = '' } = autoscaler.spec.scaleTargetRef
    const { namespace = '' } = autoscaler.metadata
    try {
      const { group } = parseApiVersion(apiVersion)
      const resource = wellKnown[`${group}/${kind}`] ?? (await this.#resourceOf(group, kind))
      if (resource === undefined) throw new ApiError({ message: `no matches for kind "${kind}" in group "${group}"` })
      const response = await this.#client.request('GET', pathOf(resource, namespace, name, 'scale'))
      if (response.status >= 400) throw ApiError.of(response)
      state.set(
        'AbleToScale',
        'True',
        'SucceededGetScale',
        "the HPA controller was able to get the target's current scale",
      )
      return { resource, scale: response.body as Scale }
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      this.#recorder.event(autoscaler, 'Warning', 'FailedGetScale', error.message)
      const text = `the HPA controller was unable to get the target's current scale: ${error.message}`
      state.set('AbleToScale', 'False', 'FailedGetScale', text)
      return undefined
    }
  }

  async #resourceOf(group: string, kind: string): Promise<Resource | undefined> {
    // Discover only that group, since another group's server may be down.
    return (await discoverResources(this.#client, group)).find((one) => one.kind === kind)
  }

  async #scale(autoscaler: HorizontalPodAutoscaler, target: Target, state: State): Promise<void> {
    const { minReplicas: min = 1, maxReplicas: max, behavior } = autoscaler.spec
    const current = target.scale.spec.replicas ?? 0
    const nowMs = this.#host.clock.nowMs()
    const history = this.#historyOf(autoscaler)
    history.begin(current, nowMs)
    const bounded = Math.min(Math.max(current, min), max)
    // Upstream resumes only a target that it scaled to zero itself, which takes an Object or External metric.
    if (current === 0) {
      const text = 'scaling is disabled since the replica count of the target is zero'
      state.set('ScalingActive', 'False', 'ScalingDisabled', text)
      state.autoscaling = { from: 0, to: 0, hold: 'zero' }
      return state.finish(current, current)
    }
    state.autoscaling = {
      from: current,
      to: bounded,
      hold: current > max ? 'max' : current < min ? 'min' : 'no-metrics',
    }
    if (current > max)
      return this.#rescale(autoscaler, target, max, 'Current number of replicas above Spec.MaxReplicas', state)
    if (current < min)
      return this.#rescale(autoscaler, target, min, 'Current number of replicas below Spec.MinReplicas', state)
    const proposal = await this.#proposalOf(autoscaler, target, state)
    if (proposal === undefined) return state.counts(current)
    const allowed = history.allowed(behavior, proposal.replicas, { current, min, max }, nowMs)
    state.allowed(allowed)
    const { calculation } = proposal
    const { hold = calculation.hold, untilMs } =
      history.holdOf(behavior, proposal.replicas, allowed, { current, min, max }) ?? {}
    const syncMs = this.#flags.autoscalerSyncMs
    const scalesDownAtMs = untilMs && nowMs + Math.max(1, Math.ceil((untilMs - nowMs) / syncMs)) * syncMs
    state.autoscaling = { ...calculation, from: current, to: allowed.replicas, hold, scalesDownAtMs }
    if (allowed.replicas === current) return state.finish(current, current)
    const reason = proposal.replicas > current ? `${proposal.metric} above target` : 'All metrics below target'
    await this.#rescale(autoscaler, target, allowed.replicas, reason, state)
  }

  #historyOf(autoscaler: HorizontalPodAutoscaler): ScalingHistory {
    const key = keyOf(autoscaler)
    const known = this.#histories.get(key) ?? new ScalingHistory(this.#flags.downscaleStabilizationMs / 1000)
    this.#histories.set(key, known)
    return known
  }

  /** The highest replica count that any metric proposes; undefined, with the reason reported, if unavailable. */
  async #proposalOf(
    autoscaler: HorizontalPodAutoscaler,
    { scale }: Target,
    state: State,
  ): Promise<Proposal | undefined> {
    const metrics = autoscaler.spec.metrics ?? []
    const current = scale.spec.replicas ?? 0
    const { namespace = '' } = autoscaler.metadata
    const selector = scale.status?.selector ?? ''
    const problem = this.#selecting.check(autoscaler, selector)
    if (problem !== undefined) {
      this.#recorder.event(autoscaler, 'Warning', problem.event, problem.text)
      state.set('ScalingActive', 'False', problem.reason, problem.message)
      this.#recorder.event(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', problem.text)
      return undefined
    }
    const where = { namespace, selector, current, behavior: autoscaler.spec.behavior }
    let best: Proposal | undefined
    const failures: { readonly reason: string; readonly text: string; readonly error: string }[] = []
    const values: Proposal['status'][] = []
    for (const metric of metrics) {
      const found = await this.#metrics.read(metric, where)
      if ('text' in found) {
        values.push({ type: '' })
        this.#recorder.event(autoscaler, 'Warning', found.reason, found.text)
        failures.push(found)
        continue
      }
      values.push(found.status)
      if (best === undefined || found.replicas > best.replicas) best = found
    }
    state.metrics(values)
    const [first] = failures
    if (first !== undefined && (best === undefined || best.replicas < current)) {
      const text = `the HPA was unable to compute the replica count: ${first.text}`
      state.set('ScalingActive', 'False', first.reason, text)
      const count = `${failures.length} invalid out of ${metrics.length}`
      const all = `invalid metrics (${count}), first error is: ${first.error}`
      this.#recorder.event(autoscaler, 'Warning', 'FailedComputeMetricsReplicas', all)
      return undefined
    }
    if (best === undefined) return undefined
    const text = `the HPA was able to successfully calculate a replica count from ${best.metric}`
    state.set('ScalingActive', 'True', 'ValidMetricFound', text)
    return best
  }

  async #rescale(
    autoscaler: HorizontalPodAutoscaler,
    { resource, scale }: Target,
    replicas: number,
    why: string,
    state: State,
  ): Promise<void> {
    const { metadata, spec } = autoscaler
    const { name } = spec.scaleTargetRef
    const detail = { ...state.autoscaling, why }
    this.#host.cause = this.#host.trace.decision('scale', traceRef(autoscaler), detail)
    const from = scale.spec.replicas ?? 0
    try {
      const next = { ...scale, spec: { ...scale.spec, replicas } }
      const path = pathOf(resource, metadata.namespace ?? '', name, 'scale')
      const response = await this.#client.request('PUT', path, next)
      if (response.status >= 400) throw ApiError.of(response)
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      const text = `New size: ${replicas}; reason: ${why}; error: ${error.message}`
      this.#recorder.event(autoscaler, 'Warning', 'FailedRescale', text)
      const problem = `the HPA controller was unable to update the target scale: ${error.message}`
      state.set('AbleToScale', 'False', 'FailedUpdateScale', problem)
      return state.counts(from)
    }
    const text = `the HPA controller was able to update the target scale to ${replicas}`
    state.set('AbleToScale', 'True', 'SucceededRescale', text)
    this.#recorder.event(autoscaler, 'Normal', 'SuccessfulRescale', `New size: ${replicas}; reason: ${why}`)
    state.set('ScaledToZero', 'False', 'NotScaledToZero', 'the HPA controller did not scale the workload to zero')
    this.#historyOf(autoscaler).note(spec.behavior, from, replicas, this.#host.clock.nowMs())
    state.finish(from, replicas)
  }
}

/** The status being built during one sync of an autoscaler. */
class State {
  status: HorizontalPodAutoscalerStatus
  autoscaling: AutoscalerReport['autoscaling']
  readonly #now: string
  readonly #old: readonly HorizontalPodAutoscalerCondition[]
  #metrics: readonly Proposal['status'][] | undefined

  constructor(host: Host, { metadata, status }: HorizontalPodAutoscaler) {
    this.#now = host.clock.timestamp()
    this.#old = status?.conditions ?? []
    this.status = { desiredReplicas: 0, ...status, observedGeneration: metadata.generation }
  }

  set(type: string, status: 'True' | 'False', reason: string, message: string): void {
    const condition: Condition = { type, status, reason, message }
    const old = this.#old.find((one) => one.type === type)
    const lastTransitionTime = old?.status === status ? old.lastTransitionTime : this.#now
    const next = { lastTransitionTime, ...condition }
    const known = this.status.conditions ?? []
    const conditions = known.some((one) => one.type === type)
      ? known.map((one) => (one.type === type ? next : one))
      : [...known, next]
    this.status = { ...this.status, conditions }
  }

  allowed({ stabilized, isLimited, limit }: Allowed): void {
    this.set('AbleToScale', 'True', stabilized.reason, stabilized.message)
    this.set('ScalingLimited', isLimited ? 'True' : 'False', limit.reason, limit.message)
  }

  /** Sets the current replicas when no desired count could be computed. Like setCurrentReplicasAndMetricsInStatus. */
  counts(currentReplicas: number): void {
    this.status = { ...this.status, currentReplicas, currentMetrics: this.#metrics }
  }

  /** Like setStatus. */
  finish(currentReplicas: number, desiredReplicas: number): void {
    this.counts(currentReplicas)
    this.status = { ...this.status, desiredReplicas }
    if (currentReplicas !== desiredReplicas) this.status = { ...this.status, lastScaleTime: this.#now }
  }

  metrics(values: readonly Proposal['status'][]): void {
    this.#metrics = values
  }
}

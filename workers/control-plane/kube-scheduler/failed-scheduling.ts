// Handles a pod that could not be scheduled: it requeues the pod, reports the reason in an Event and a condition, and
// preempts lower-priority pods. Loaded lazily on the first failure. Like handleSchedulingFailure in
// pkg/scheduler/schedule_one.go and framework/preemption.
import type { Pod, PodCondition } from '../../apis/core/types.ts'
import { pods } from '../../apis/resources.ts'
import { isApiError } from '../../client-go/rest-client.ts'
import type { Host } from '../../simulation/host.ts'
import { FailureCache } from './failure-cache.ts'
import { fitErrorMessage } from './fit-error.ts'
import { isExpected } from './is-expected.ts'
import type { LoopOptions } from './loop-options.ts'
import type { NodeCache } from './node-cache.ts'
import { type PodInfo, podInfo } from './pod-info.ts'
import { preempt } from './preemption.ts'
import { defaultProfile } from './profile.ts'
import type { Outcome, Preemption, Scheduler } from './schedule-one.ts'
import type { QueuedPod } from './scheduling-queue.ts'
import { recordVerdict, type Verdict, verdictOf } from './verdict.ts'

const noNodes = 'no nodes available to schedule pods'
const longestNote = 1024
const claims = 'DynamicResources'

type Explained = Outcome & { readonly searchedCount?: number | undefined }

/** An explained failure, shared by equivalent pods. */
type Failure = { readonly outcome: Explained; readonly verdict: Verdict; readonly plugins: ReadonlySet<string> }

/** Adds the FailedScheduling message, and the result of a preemption attempt, to an outcome. */
export function explained(scheduler: Scheduler, pod: PodInfo, outcome: Outcome): Explained {
  const { diagnosis, filters } = outcome
  const nodeCount = scheduler.cache.list.length
  if (nodeCount === 0) return { ...outcome, message: noNodes, nominatedNode: '' }
  if (filters === undefined && diagnosis.preFilter?.plugin !== claims) {
    // Upstream's PostFilter plugins fail with this error, because their cycle state was never written.
    diagnosis.postFilterMessage = 'not found'
    return { ...outcome, message: fitErrorMessage(diagnosis, nodeCount) }
  }
  const { preemption: options, deallocatesClaims } = scheduler.profile ?? defaultProfile
  const said = deallocatesClaims ? [aboutClaims(scheduler, pod)] : []
  const tried = options ? preempt(scheduler, pod, filters ?? [], diagnosis, options) : undefined
  if (tried) said.push(`preemption: ${tried.message}`)
  diagnosis.postFilterMessage = (tried?.preemption ? said.slice(-1) : said).join(', ')
  const { preemption, nominatedNode } = tried ?? { preemption: undefined, nominatedNode: undefined }
  return {
    ...outcome,
    message: fitErrorMessage(diagnosis, nodeCount),
    nominatedNode,
    preemption,
    searchedCount: tried?.searchedCount,
  }
}

/** The PostFilter message of DynamicResources. An unused claim may hold devices on a node where the pod cannot run. */
function aboutClaims({ cache }: Scheduler, pod: PodInfo): string {
  const { devices } = cache.lookups
  if (!devices?.isTurnOf(pod)) return 'no new claims to deallocate'
  return devices.claimToFree(pod) ? 'deallocation of ResourceClaim completed' : 'still not schedulable'
}

export class FailedScheduling {
  readonly #host: Host
  readonly #options: LoopOptions
  readonly #wake: () => void
  readonly #failures = new WeakMap<Outcome, Failure>()

  constructor(host: Host, options: LoopOptions, wake: () => void) {
    this.#host = host
    this.#options = options
    this.#wake = wake
  }

  /** Releases the assumed pod after its binding failed, and retries it. */
  handleBindingError(queued: QueuedPod, message: string): void {
    const { cache, queue } = this.#options
    cache.forget(queued.uid)
    queue.moveFor({ type: 'pod-deleted', pod: queued.info.pod }, this.#host.clock.nowMs(), this.#host.cause)
    this.requeueAfterError(queued, message)
  }

  /** Retries a pod after a plugin error. */
  requeueAfterError(queued: QueuedPod, message: string): void {
    const { info } = queued
    const current = this.#waitingPod(info)
    if (current) this.#options.queue.addAfterError(Object.assign(queued, { info: current }), this.#host.clock.nowMs())
    this.#report(info, 'SchedulerError', message, '')
    this.#wake()
  }

  /** Marks a pod that fits no node as unschedulable, and evicts lower-priority pods if that makes room for it. */
  handle(queued: QueuedPod, failed: Outcome): void {
    const { queue, cache, nominator, schedulerFor, budgets } = this.#options
    const { info } = queued
    const scheduler = schedulerFor(info)
    scheduler.failures ??= new FailureCache(scheduler)
    const known = scheduler.failures.has(failed) ? this.#failures.get(failed) : undefined
    if (!known && !budgets.areKnown && couldPreempt(info, cache))
      return budgets.whenKnown(() => {
        this.#host.cause = queued.cause
        this.handle(queued, failed)
      })
    // Preemption would have drawn a start node: the random stream must not depend on the cache.
    if (known?.outcome.searchedCount) scheduler.random.below(known.outcome.searchedCount)
    const { outcome, verdict, plugins } = known ?? this.#explain(scheduler, info, failed)
    this.#host.cause = recordVerdict(this.#host, info, verdict)
    this.#options.devices.part?.freeFor(info)
    const { preemption, nominatedNode } = outcome
    const current = this.#waitingPod(info)
    if (!current) return
    if (preemption) this.#options.preempting.add(info.uid)
    queued.info = current
    queue.addUnschedulable(queued, plugins, this.#host.clock.nowMs())
    if (nominatedNode !== undefined) nominator.set(current, nominatedNode)
    this.#report(info, 'Unschedulable', outcome.message, nominatedNode)
    if (preemption) this.#host.spawn(() => this.#evict(info, preemption))
  }

  #explain(scheduler: Scheduler, info: PodInfo, failed: Outcome): Failure {
    const outcome = explained(scheduler, info, failed)
    const failure = { outcome, verdict: verdictOf(outcome, scheduler.cache), plugins: outcome.diagnosis.plugins }
    if (!outcome.preemption) this.#failures.set(failed, failure)
    return failure
  }

  /** The current version of the pod, if it is still unscheduled. */
  #waitingPod(info: PodInfo): PodInfo | undefined {
    const pod = this.#options.currentPod(info.key)
    if (!pod || pod.metadata.uid !== info.uid || pod.spec.nodeName) return undefined
    return pod === info.pod ? info : podInfo(pod)
  }

  /** Reports the failure in an Event and in the pod's PodScheduled condition. */
  #report(info: PodInfo, reason: string, message: string, nominatedNode: string | undefined): void {
    const { client, recorderFor } = this.#options
    const { pod } = info
    recorderFor(info).event(pod, undefined, 'Warning', 'FailedScheduling', 'Scheduling', truncated(message))
    const condition: PodCondition = {
      type: 'PodScheduled',
      ...(pod.metadata.generation === undefined ? {} : { observedGeneration: pod.metadata.generation }),
      status: 'False',
      reason,
      message,
    }
    const patch = statusPatch(pod, condition, nominatedNode, this.#host.clock.timestamp())
    if (!patch) return
    this.#host.spawn(async () => {
      try {
        await client.patch(pods, info.namespace, pod.metadata.name, 'strategic-merge', patch, 'status')
      } catch (error) {
        if (!isExpected(error)) throw error
      }
    })
  }

  /** Evicts the victims. Their deletion requeues the preemptor. */
  async #evict(info: PodInfo, { node, victims }: Preemption): Promise<void> {
    const { nominator, preempting, queue } = this.#options
    const decision = this.#host.cause
    let failed = false
    try {
      for (const other of nominator.lowerThan(node, info.priority)) await this.#clearNomination(other)
      for (const victim of victims) await this.#evictVictim(info, victim, node)
    } catch (error) {
      if (!isExpected(error)) throw error
      failed = true
    }
    preempting.delete(info.uid)
    const gone = victims.every((victim) => this.#options.currentPod(victim.key)?.metadata.uid !== victim.uid)
    if (failed || gone) queue.activate(info.uid, this.#host.clock.nowMs(), decision)
    this.#wake()
  }

  async #evictVictim(info: PodInfo, victim: PodInfo, node: string): Promise<void> {
    const { client, recorderFor } = this.#options
    const { namespace } = victim
    const { name, generation } = victim.pod.metadata
    const condition: PodCondition = {
      type: 'DisruptionTarget',
      ...(generation === undefined ? {} : { observedGeneration: generation }),
      status: 'True',
      reason: 'PreemptionByScheduler',
      message: `${info.pod.spec.schedulerName ?? 'default-scheduler'}: preempting to accommodate a higher priority pod`,
    }
    const patch = statusPatch(victim.pod, condition, undefined, this.#host.clock.timestamp())
    try {
      if (patch) await client.patch(pods, namespace, name, 'strategic-merge', patch, 'status')
      await client.delete(pods, namespace, name)
    } catch (error) {
      if (isApiError(error, 'NotFound')) return
      throw error
    }
    const note = `Preempted by pod ${info.uid} on node ${node}`
    recorderFor(info).event(victim.pod, undefined, 'Normal', 'Preempted', 'Preempting', note)
  }

  /** Clears the nomination of a lower-priority pod, which must now find another node. */
  async #clearNomination(other: PodInfo): Promise<void> {
    this.#options.nominator.remove(other.uid)
    const patch = { metadata: { uid: other.uid }, status: { nominatedNodeName: null } }
    await this.#options.client.patch(pods, other.namespace, other.pod.metadata.name, 'strategic-merge', patch, 'status')
  }
}

function couldPreempt({ pod, priority }: PodInfo, cache: NodeCache): boolean {
  if (pod.spec.preemptionPolicy === 'Never') return false
  return cache.list.some((node) => node.lowestPriority < priority)
}

/** The patch for the pod's status, or undefined if it is already up to date. */
function statusPatch(pod: Pod, condition: PodCondition, nominatedNode: string | undefined, timestamp: string): unknown {
  const known = pod.status?.conditions?.find(({ type }) => type === condition.type)
  const same =
    known?.status === condition.status &&
    (known.reason ?? '') === condition.reason &&
    (known.message ?? '') === condition.message
  const nominated = pod.status?.nominatedNodeName ?? ''
  const renominated = nominatedNode !== undefined && nominatedNode !== nominated
  if (same && !renominated) return undefined
  const lastTransitionTime = known?.status === condition.status ? (known.lastTransitionTime ?? timestamp) : timestamp
  const types = (pod.status?.conditions ?? []).map(({ type }) => ({ type }))
  const changed = {
    // As in a computed two-way patch, the order lists all conditions, with a new one last.
    '$setElementOrder/conditions': known ? types : [...types, { type: condition.type }],
    conditions: [{ ...condition, lastProbeTime: null, lastTransitionTime }],
  }
  return {
    metadata: { uid: pod.metadata.uid },
    status: {
      ...(same ? {} : changed),
      ...(renominated ? { nominatedNodeName: nominatedNode === '' ? null : nominatedNode } : {}),
    },
  }
}

function truncated(message: string): string {
  const end = ' ...'
  return message.length <= longestNote ? message : message.slice(0, longestNote - end.length) + end
}

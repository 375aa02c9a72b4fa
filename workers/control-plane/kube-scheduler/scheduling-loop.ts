// The scheduler's main loop: it pops a pod, runs a scheduling cycle, and binds the pod to the chosen node. Failures go
// to failed-scheduling.ts. Like ScheduleOne in pkg/scheduler/schedule_one.go.
//
// Cycles run one at a time, and bindings concurrently. A pod is assumed in the cache before the next cycle starts, and
// forgotten if its binding fails.

import { sameJson } from '../../apimachinery/deep-equal.ts'
import { claimsOf } from '../../apis/core/pod/volume-claims.ts'
import { pods } from '../../apis/resources.ts'
import type { Host } from '../../simulation/host.ts'
import { Lazy } from '../../simulation/lazy.ts'
import type { FailedScheduling } from './failed-scheduling.ts'
import { PluginError } from './framework.ts'
import { isExpected } from './is-expected.ts'
import type { LoopOptions } from './loop-options.ts'
import type { PodInfo } from './pod-info.ts'
import { schedulePod } from './schedule-one.ts'
import type { QueuedPod } from './scheduling-queue.ts'
import { recordVerdict, verdictOf } from './verdict.ts'
import { needsVolumes } from './volumes.ts'

/** The virtual duration of a cycle, which gives about the throughput of upstream. */
const cycleMs = 1

export class SchedulingLoop {
  readonly #host: Host
  readonly #options: LoopOptions
  readonly #failures: Lazy<FailedScheduling>
  #leading = false
  #busy = false
  #inHand = ''
  #lastReported: object | undefined

  constructor(host: Host, options: LoopOptions) {
    this.#host = host
    this.#options = options
    this.#failures = new Lazy(host, async () => {
      const { FailedScheduling } = await import('./failed-scheduling.ts')
      return new FailedScheduling(host, options, () => this.wake())
    })
  }

  /** Starts scheduling. Called when this instance becomes the leader. */
  lead(): void {
    this.#leading = true
    this.wake()
  }

  /** Must be called whenever the queue may have gained a pod. */
  wake(): void {
    if (this.#busy || !this.#leading) return this.#reportState()
    if (!this.#options.queue.hasNext) return this.#reportState()
    this.#busy = true
    this.#host.clock.after(0, () => this.#step())
  }

  #step(): void {
    const queued = this.#options.queue.next()
    if (queued) this.#scheduleOne(queued)
    this.#inHand = queued?.info.key ?? ''
    if (queued) this.#host.clock.after(cycleMs, () => this.#step())
    else this.#busy = false
    this.#reportState()
  }

  #reportState(): void {
    const { active, backoff, unschedulable } = this.#options.queue.lengths
    const state = { leader: this.#leading, active, backoff, unschedulable, inHand: this.#inHand }
    if (sameJson(state, this.#lastReported)) return
    this.#lastReported = state
    this.#host.trace.state(state)
  }

  #scheduleOne(queued: QueuedPod): void {
    const { cache, volumes, devices, queue } = this.#options
    const { info, cause } = queued
    if (info.pod.metadata.deletionTimestamp !== undefined || cache.isAssumed(info.uid)) return
    if (volumes.part === undefined && needsVolumes(info.pod)) return volumes.whenReady(() => this.#scheduleOne(queued))
    if (devices.part === undefined && info.pod.spec.resourceClaims)
      return devices.whenReady(() => {
        queue.add(info, this.#host.clock.nowMs(), cause)
        this.wake()
      })
    this.#host.cause = cause
    try {
      const outcome = schedulePod(this.#options.schedulerFor(info), info)
      if (outcome.node === '') return this.#failures.use((failures) => failures.handle(queued, outcome))
      this.#host.cause = recordVerdict(this.#host, info, verdictOf(outcome, cache))
      this.#bind(queued, outcome.node)
    } catch (error) {
      if (!(error instanceof PluginError)) throw error
      this.#failures.use((failures) => failures.requeueAfterError(queued, error.message))
    }
  }

  /**
   * Assumes the pod on the node and binds it asynchronously, so the next cycle proceeds as if the binding had
   * succeeded.
   */
  #bind(queued: QueuedPod, node: string): void {
    const { cache, nominator, client, recorderFor, devices } = this.#options
    const { info } = queued
    const reservation = devices.part?.reserve(info, node)
    cache.assume(info, node)
    nominator.remove(info.uid)
    const { name } = info.pod.metadata
    const { namespace, uid } = info
    this.#host.spawn(async () => {
      try {
        await this.#bindVolumes(info, node)
        await reservation?.bind(recorderFor(info), node)
        await client.createSubresource(pods, namespace, name, 'binding', {
          apiVersion: 'v1',
          kind: 'Binding',
          metadata: { namespace, name, uid },
          target: { kind: 'Node', name: node },
        })
        recorderFor(info).event(
          info.pod,
          undefined,
          'Normal',
          'Scheduled',
          'Binding',
          `Successfully assigned ${info.key} to ${node}`,
        )
      } catch (error) {
        if (!isExpected(error)) throw error
        const { message } =
          error instanceof PluginError ? error : new PluginError('Bind plugin "DefaultBinder"', error.message)
        reservation?.giveBack()
        this.#failures.use((failures) => failures.handleBindingError(queued, message))
      }
    })
  }

  /** Binds or provisions WaitForFirstConsumer volumes before the pod is bound. */
  async #bindVolumes(pod: PodInfo, node: string): Promise<void> {
    const { volumes, cache, schedulerFor } = this.#options
    const info = cache.get(node)
    if (volumes.part !== undefined && info !== undefined && claimsOf(pod.pod).length > 0)
      await volumes.part.bind(pod.pod, info, schedulerFor(pod).profile?.volumeBindTimeoutMs)
  }
}

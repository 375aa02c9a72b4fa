// The dependencies of the scheduling loop and its failure handler.

import type { Pod } from '../../apis/core/types.ts'
import type { EventSeriesRecorder } from '../../client-go/event-series-recorder.ts'
import type { RestClient } from '../../client-go/rest-client.ts'
import type { Budgets } from './budgets.ts'
import type { Devices } from './devices/devices.ts'
import type { LazyCache } from './lazy-cache.ts'
import type { NodeCache } from './node-cache.ts'
import type { Nominator } from './nominator.ts'
import type { PodInfo } from './pod-info.ts'
import type { Scheduler } from './schedule-one.ts'
import type { SchedulingQueue } from './scheduling-queue.ts'
import type { VolumeBinder } from './volume-binder.ts'

export type LoopOptions = {
  /** The scheduler for the profile that the pod's `schedulerName` selects. */
  schedulerFor(pod: PodInfo): Scheduler
  readonly cache: NodeCache
  readonly nominator: Nominator
  readonly queue: SchedulingQueue
  readonly client: RestClient
  recorderFor(pod: PodInfo): EventSeriesRecorder
  /** The UIDs of pods whose victims are being evicted. They are gated in the meantime. */
  readonly preempting: Set<string>
  /** For preemption. */
  readonly budgets: Budgets
  /** Loaded for the first pod with volume claims, and with device claims, respectively. */
  readonly volumes: LazyCache<VolumeBinder>
  readonly devices: LazyCache<Devices>
  /** The pod in the informer's cache. */
  currentPod(key: string): Pod | undefined
}

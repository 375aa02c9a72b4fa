import type { Pod } from '../../apis/core/types.ts'
import type { EventSeriesRecorder } from '../../client-go/event-series-recorder.ts'
import type { RestClient } from '../../client-go/rest-client.ts'
import type { Budgets } from './budgets.ts'
import type { Devices } from './devices/devices.ts'
import type { LateCache } from './late-cache.ts'
import type { NodeCache } from './node-cache.ts'
import type { Nominator } from './nominator.ts'
import type { PodInfo } from './pod-info.ts'
import type { Scheduler } from './schedule-one.ts'
import type { SchedulingQueue } from './scheduling-queue.ts'
import type { VolumeBinder } from './volume-binder.ts'

export type LoopOptions = {
  /** How the pod is scheduled, by its `schedulerName`. */
  schedulerFor(pod: PodInfo): Scheduler
  readonly cache: NodeCache
  readonly nominator: Nominator
  readonly queue: SchedulingQueue
  readonly client: RestClient
  recorderFor(pod: PodInfo): EventSeriesRecorder
  /** UIDs of pods whose victims are being evicted: they do not queue meanwhile. */
  readonly preempting: Set<string>
  /** For preemption. */
  readonly budgets: Budgets
  /** For pods with claims of volumes, and of devices. */
  readonly volumes: LateCache<VolumeBinder>
  readonly devices: LateCache<Devices>
  /** The pod as the informer has it. */
  currentPod(key: string): Pod | undefined
}

// A second worker that replays a run without touching or delaying the cluster on screen. A lesson's review, Compare, trials,
// Present, Share and Class results open theirs here, and so does a standby that cannot share the live worker.
import type { ClusterApi } from '../../workers/contract/cluster-api.ts'
import type { ExperimentApi } from '../../workers/contract/experiment.ts'
import type { HomeworkApi } from '../../workers/contract/homework.ts'
import type { LessonApi } from '../../workers/contract/lesson.ts'
import type { RehearsalApi } from '../../workers/contract/rehearsal.ts'
import type { ReviewApi } from '../../workers/contract/review.ts'
import type { RunTalkApi } from '../../workers/contract/run-talk.ts'
import type { SharingApi } from '../../workers/contract/sharing.ts'
import type { StandbyApi } from '../../workers/contract/standby.ts'
import { recoveryText } from '../i18n/core/recovery.ts'
import { textOf } from '../i18n/text.ts'
import { currentCluster } from '../state/cluster/cluster-store.ts'
import { connection as liveConnection } from './commands.ts'
import { type ClusterLink, openWorker } from './connect.ts'
import { guardLink } from './guarded-link.ts'

/** After `terminate`, pending and later calls reject with a WorkerStoppedError; after a crash, with its message. */
export type ReplayWorker = ClusterLink & {
  readonly api: ClusterApi &
    ExperimentApi &
    HomeworkApi &
    LessonApi &
    RehearsalApi &
    ReviewApi &
    RunTalkApi &
    SharingApi &
    StandbyApi
}

/** A replay doubles the memory that the cluster takes. One that the user asked for may take more than a guess may. */
export const maxSize = { speculative: { machines: 20, pods: 300 }, onSmallDevice: { machines: 200, pods: 3000 } }

/**
 * Throws if the device is unlikely to have the memory, because running out would end the whole tab.
 * `beside` is a playground to use in place of a new worker.
 */
export function openReplayWorker(beside?: ClusterLink): ReplayWorker {
  if (!hasAmpleMemory() && !isWithin(maxSize.onSmallDevice)) throw new Error(textOf(recoveryText).noMemoryForCopy)
  const worker = beside ?? openWorker()
  const { api, stop } = guardLink(worker)
  worker.onCrash((message) => stop(new Error(message)))
  return { ...worker, api: api as ReplayWorker['api'], terminate: () => stop() }
}

/** For a short replay. A small cluster's shares the live worker, where it takes half as long as in code that is not yet compiled. */
export function openWarmReplayWorker(): ReplayWorker {
  return openReplayWorker(isWithin(maxSize.speculative) ? liveConnection().openBeside() : undefined)
}

/** Whether a replay that may never be used is worth its memory and a core. */
export function canReplaySpeculatively(): boolean {
  return hasAmpleMemory() && navigator.hardwareConcurrency > 1 && isWithin(maxSize.speculative)
}

/** Each worker takes about 150 MB, and compiles the engine for itself. */
const maxWorkersAtOnce = 4

/** How many replays can run side by side. */
export function maxReplayWorkers(): number {
  return hasAmpleMemory() ? Math.min(navigator.hardwareConcurrency, maxWorkersAtOnce) : 1
}

/** How many copies of the cluster on screen can run side by side. */
export function maxCopies(): number {
  return isWithin(maxSize.speculative) ? maxReplayWorkers() : 1
}

function isWithin(size: typeof maxSize.speculative): boolean {
  const { machines, byPlural } = currentCluster()
  return machines.size <= size.machines && (byPlural.get('pods')?.length ?? 0) <= size.pods
}

/** Only Chromium reports the device's memory. Elsewhere, a device without a mouse is taken to have little. */
function hasAmpleMemory(): boolean {
  const { deviceMemory } = navigator as Navigator & { deviceMemory?: number }
  return deviceMemory === undefined ? matchMedia('(any-pointer: fine)').matches : deviceMemory > 4
}

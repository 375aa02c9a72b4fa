// How far the worker has come. While frames are held back, it is ahead of the stores.
import { currentCluster } from '../src/state/cluster/cluster-store.ts'
import { heldFrames } from './frames.ts'

export function workerTimes(): { readonly headMs: number; readonly recordedFromMs: number } {
  return heldFrames().at(-1) ?? currentCluster()
}

/** The STATUS column of all pods, sorted. */
export function podStatuses(): string[] {
  const statuses = new Map([...currentCluster().objects].map(([uid, { pod }]) => [uid, pod?.status]))
  for (const { number, objects, removedObjects } of heldFrames()) {
    if (number === 1) statuses.clear()
    for (const uid of removedObjects) statuses.delete(uid)
    for (const { uid, pod } of objects) statuses.set(uid, pod?.status)
  }
  return [...statuses.values()].flatMap((status) => status ?? []).sort()
}

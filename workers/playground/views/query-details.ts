// What a view's Details show: figures computed by the controllers' own functions, at the time shown.
import { objectDetails } from '../../cluster/explain/object-details.ts'
import type { ObjectDetails } from '../../contract/object-details.ts'
import { epochMs } from '../../simulation/process-host.ts'
import { lastLease } from '../explain/last-lease.ts'
import type { Projector } from '../projection/projector.ts'

/** Undefined if the object is gone, or its kind has no details. */
export async function queryDetails(
  uid: string,
  projector: Projector,
  atMs: number,
): Promise<ObjectDetails | undefined> {
  const object = projector.objects.get(uid)?.object
  const objects = [...projector.objects.values()].map((known) => known.object)
  return object && objectDetails(object, objects, (name) => lastLease(projector.history, atMs, name), epochMs + atMs)
}

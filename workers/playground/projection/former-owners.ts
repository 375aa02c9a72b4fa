import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { KnownObject } from '../known-object.ts'

/** The `formerOwners` of an object that is being written. `objects` still has its previous state. */
export function formerOwnersOf(
  object: KubeObject,
  objects: ReadonlyMap<string, KnownObject>,
): KnownObject['formerOwners'] {
  const before = controllerOf(object) ? undefined : objects.get(object.metadata.uid ?? '')
  if (!before) return undefined
  const ownerOf = (child: KubeObject): KubeObject | undefined => objects.get(controllerOf(child)?.uid ?? '')?.object
  const owner = ownerOf(before.object)
  return owner ? [owner, ownerOf(owner)].filter((one) => one !== undefined) : before.formerOwners
}

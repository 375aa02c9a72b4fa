// What the workings of all workloads share: what belongs to one, and how its bounds are written.
import { controllerOf, type KubeObject } from '../../apimachinery/object.ts'
import type { Bound } from '../../contract/object-details.ts'

/** Of `objects`, those of a kind that the owner with this uid controls. */
export function ownedBy<Kind extends KubeObject>(
  objects: readonly KubeObject[],
  kind: string,
  uid: string | undefined,
): Kind[] {
  return objects.filter((object): object is Kind => object.kind === kind && controllerOf(object)?.uid === uid)
}

/** `written` may be a share of `total`; `pods` is what the controller takes it for. */
export function boundOf(written: number | string | undefined, total: number, pods: number): Bound {
  const exact = typeof written === 'string' ? (Number.parseInt(written, 10) * total) / 100 : (written ?? 0)
  return { written: String(written ?? 0), exact, pods }
}

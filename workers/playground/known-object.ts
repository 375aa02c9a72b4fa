import type { KubeObject } from '../apimachinery/object.ts'
import type { Autoscaling } from '../contract/autoscaling.ts'

/** The latest state of an object, with metadata from the trace. */
export type KnownObject = {
  readonly object: KubeObject
  /** The trace record of its last write. */
  readonly record: number
  /** The ID of the record of its first write. */
  readonly firstRecord?: number | undefined
  readonly atMs: number
  readonly group: string
  readonly resourceVersion: number
  /** The UID of the root owner, or the object's own. */
  readonly root: string
  /** The last write by the user's kubectl or Helm. It has no `before` if it created the object, or if a deletion has followed. */
  readonly edit?:
    | {
        readonly atMs: number
        readonly before: KubeObject | undefined
        readonly after: KubeObject
        /** The names of a StatefulSet's pods that the command deleted. */
        readonly deletedPods?: readonly string[]
      }
    | undefined
  /** What a ConfigMap or Secret held before its latest changes, oldest first. */
  readonly earlierData?: readonly { readonly untilMs: number; readonly data: Readonly<Record<string, string>> }[]
  readonly autoscaling?: Autoscaling | undefined
  /** While it has no controller: the one that it had, followed by that one's own, as they were when it left. */
  readonly formerOwners?: readonly KubeObject[]
}

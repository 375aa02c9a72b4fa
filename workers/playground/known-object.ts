import type { KubeObject } from '../apimachinery/object.ts'

/** The newest state of an object, with what is known about it beside the object itself. */
export type KnownObject = {
  readonly object: KubeObject
  /** Of its last write. */
  readonly record: number
  readonly atMs: number
  readonly group: string
  readonly resourceVersion: number
  /** uid of the topmost owner, or its own. */
  readonly root: string
}

// The form of a response, and the default form: plain JSON objects.
import type { KubeList, KubeObject } from '#workers/apimachinery/object.ts'

export type Representation = {
  object(object: KubeObject): unknown
  list(list: KubeList): unknown
  /**
   * The object of a watch event. `isFirst` is true until one has been sent. A modification also has the `previous`
   * state.
   */
  watched(object: KubeObject, isFirst: boolean, previous?: KubeObject): unknown
  /** Whether objects are sent unchanged. */
  readonly isPlain: boolean
}

export const plain: Representation = {
  object: (object) => object,
  list: (list) => ({ ...list, items: list.items.map(withoutType) }),
  watched: (object) => object,
  isPlain: true,
}

/** List items omit apiVersion and kind, which the list itself states. */
function withoutType({ apiVersion: _apiVersion, kind: _kind, ...rest }: KubeObject): KubeObject {
  return rest
}

// The form of a response, and the default form: plain JSON objects.
import type { KubeList, KubeObject } from '../../../apimachinery/object.ts'

export type Representation = {
  object(object: KubeObject): unknown
  list(list: KubeList): unknown
  /** One object of a watch; `isFirst` until one was sent. A modification also has the `previous` state. */
  watched(object: KubeObject, isFirst: boolean, previous?: KubeObject): unknown
  /** Whether objects go out just as they are. */
  readonly isPlain: boolean
}

export const plain: Representation = {
  object: (object) => object,
  list: (list) => ({ ...list, items: list.items.map(withoutType) }),
  watched: (object) => object,
  isPlain: true,
}

/** The items of a list don't say what they are: the list does. */
function withoutType({ apiVersion: _apiVersion, kind: _kind, ...rest }: KubeObject): KubeObject {
  return rest
}

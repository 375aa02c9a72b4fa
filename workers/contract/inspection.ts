// What the inspector shows.

import type { ComponentView, MachineView, TraceLine } from './views.ts'

export type Inspection =
  | {
      readonly type: 'object'
      readonly yaml: string
      readonly conditions: readonly {
        readonly type: string
        readonly status: string
        readonly reason: string
        readonly message: string
      }[]
      readonly events: readonly {
        readonly type: string
        readonly reason: string
        readonly message: string
        readonly count: number
        readonly atMs: number
        readonly source: string
      }[]
      /** From the object itself up to its topmost owner. */
      readonly owners: readonly { readonly uid: string; readonly kind: string; readonly name: string }[]
      readonly history: readonly TraceLine[]
      /** The images of a pod that run as stand-ins. */
      readonly standInImages?: readonly string[]
    }
  | { readonly type: 'component'; readonly view: ComponentView; readonly recent: readonly TraceLine[] }
  | {
      readonly type: 'machine'
      readonly view: MachineView
      readonly recent: readonly TraceLine[]
    }
  | {
      readonly type: 'message'
      readonly line: TraceLine
      readonly protocol: string
      /** `request`, `response`, `event`… */
      readonly part: string
      readonly title: string
      /** Bodies; of other protocols the whole message. */
      readonly request: string
      readonly response: string
      /** Ids of components, or `pod:` and a uid. */
      readonly from: string
      readonly to: string
      readonly addresses: string
      readonly latencyMs: number
      /** From sending the request until the answer has arrived. */
      readonly answeredAfterMs?: number
      readonly api?: ApiExchange
    }

/** A request to the API server, with what the server knew and did about it. */
export type ApiExchange = {
  readonly method: string
  readonly path: string
  /** HTTP status; 0: not answered yet. */
  readonly status: number
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly user: { readonly name: string; readonly groups: readonly string[] }
  /** By the roles as they are now. */
  readonly allowedBy:
    | { readonly type: 'masters' }
    | { readonly type: 'node'; readonly node: string }
    | { readonly type: 'rbac'; readonly binding: string; readonly role: string; readonly rule: string }
    | { readonly type: 'nothing' }
  /** etcd revision that it was stored or read at; 0: none. */
  readonly revision: number
  /** Hunks of a unified diff of what was stored before and after; '' when nothing was replaced. */
  readonly diff: string
  /** Fields that the server added to what was sent, and which part of it did. */
  readonly added: readonly { readonly path: string; readonly value: string; readonly by: string }[]
  /** The object, if the request applies one that exists. */
  readonly applied?: { readonly kind: string; readonly namespace: string; readonly name: string }
}

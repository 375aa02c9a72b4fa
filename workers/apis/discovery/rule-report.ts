// What kube-proxy reports after each sync, so that the diagram shows a node's own rules and not what the API wants.
import type { Service } from '../core/types.ts'
import type { EndpointSlice } from './types.ts'

export const rulesTopic = 'rules'

/** What one Service's rules were written from. Resolving it is left to the reader, because most are never looked at. */
export type RuleSource = {
  readonly service: Service
  readonly slices: readonly EndpointSlice[]
  readonly node: { readonly name: string; readonly zone: string }
}

export type RuleReport = {
  /** It replaces what an earlier kube-proxy left. */
  readonly isFirst: boolean
  /** By `namespace/name`. Undefined for a deleted Service. */
  readonly changed: readonly (readonly [key: string, source: RuleSource | undefined])[]
}

// The APIs that other servers add.
import type { APIService } from '#workers/apis/apiregistration/types.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import type { Group } from './group-discovery.ts'

/** What other servers add to this one's API. */
export type AggregatedApis = {
  /** Whether the request was one for another server. */
  serve(context: RequestContext): boolean
  /** The built-in and added groups, in legacy or aggregated discovery format. */
  groups(own: readonly Group[], isAggregated: boolean): readonly object[]
}

/** Whether it is more than the server's word that it serves a version itself. */
export function isAdded({ metadata, spec }: APIService): boolean {
  return spec.service !== undefined || !metadata.labels?.['kube-aggregator.kubernetes.io/automanaged']
}

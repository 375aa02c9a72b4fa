// Hands APIServices that somebody has added over to what calls their servers, which is fetched with the first one.
// Like kube-aggregator's place in kube-apiserver.
import type { APIService } from '../../../apis/apiregistration/types.ts'
import { Late } from '../../../simulation/late.ts'
import type { RequestContext } from '../endpoints/request-context.ts'
import type { Server } from '../server.ts'
import type { Group } from './group-discovery.ts'

/** What other servers add to this one's API. */
export type AggregatedApis = {
  /** Whether the request was one for another server. */
  serve(context: RequestContext): boolean
  /** All groups as discovery tells them, in its old form or in the aggregated one: the server's own and what is added. */
  groups(own: readonly Group[], isAggregated: boolean): readonly object[]
}

/** Whether it is more than the server's word that it serves a version itself. */
export function isAdded({ metadata, spec }: APIService): boolean {
  return spec.service !== undefined || !metadata.labels?.['kube-aggregator.kubernetes.io/automanaged']
}

export function followApiServices(server: Server): void {
  const registry = server.registry('apiregistration.k8s.io', 'apiservices')
  if (registry === undefined) return
  const { cache } = registry.storage
  const part = new Late(server.host, () => import('./aggregator.ts'))
  let aggregator: (AggregatedApis & { look(): void }) | undefined
  const hasAdded = () => {
    let found = false
    cache.visit('', '', (object) => {
      found ||= isAdded(object as unknown as APIService)
      return !found
    })
    return found
  }
  const look = () => {
    if (aggregator === undefined && !hasAdded()) return
    part.use(({ Aggregator }) => {
      aggregator ??= new Aggregator(server, registry)
      server.aggregated = aggregator
      aggregator.look()
    })
  }
  const watcher = { namespace: '', name: undefined, indexValue: undefined }
  cache.addWatcher({ ...watcher, onEvent: look, onReset: look })
  if (cache.size > 0) look()
}

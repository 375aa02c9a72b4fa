import { controllerOf } from '../../apimachinery/object.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import type { StepList } from './step-list.ts'
import type { TraceContext } from './trace-context.ts'

/** UIDs of the pods that a slice sends traffic to; '' for an endpoint that is no pod. */
export function readyEndpoints(slice: unknown): readonly string[] {
  return ((slice as EndpointSlice | undefined)?.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => targetRef?.uid ?? '')
}

/** Adds a step when a Service stops sending traffic to one of the pods. */
export function watchEndpointRemoval(list: StepList, context: TraceContext, pods: ReadonlySet<string>): void {
  list.watchFor((record, previous) => {
    if (record.type !== 'write' || record.ref.kind !== 'EndpointSlice') return false
    const remaining = readyEndpoints(record.object)
    const pod = readyEndpoints(previous).find((uid) => pods.has(uid) && !remaining.includes(uid))
    const service = controllerOf(record.object as EndpointSlice)
    if (pod === undefined || !service) return false
    const focus = { path: context.pathOf(record), objects: [service.uid, pod] }
    list.add(
      'endpoint-removed',
      record,
      { service: service.name, name: context.objects.get(pod)?.metadata.name ?? '' },
      focus,
    )
    return true
  })
}

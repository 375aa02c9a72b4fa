// Resolves a pod's RuntimeClass to a handler of the container runtime. Like pkg/kubelet/runtimeclass.
import type { Resource } from '#workers/apimachinery/resource.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { RuntimeClass } from '#workers/apis/node/types.ts'
import type { WatchedObjects } from '../watched-objects.ts'

const runtimeClasses: Resource = {
  group: 'node.k8s.io',
  version: 'v1',
  plural: 'runtimeclasses',
  namespaced: false,
}

/** Rejects when there is no such class, or when it cannot be looked up. */
export async function runtimeHandlerOf({ metadata, spec }: Pod, objects: WatchedObjects): Promise<string> {
  const name = spec.runtimeClassName ?? ''
  const found = await objects.get<RuntimeClass>(metadata.uid ?? '', runtimeClasses, '', name)
  if (found === undefined) throw new Error(`runtimeclass.node.k8s.io "${name}" not found`)
  return found.handler
}

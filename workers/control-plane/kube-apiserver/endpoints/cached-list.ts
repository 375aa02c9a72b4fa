// Serves lists from the watch cache. A read waits until the cache is at least as fresh as the requested version.
import type { KubeList, KubeObject } from '#workers/apimachinery/object.ts'
import { tooLargeResourceVersionStatus } from '#workers/apimachinery/status-error.ts'
import { apiVersionOf } from '#workers/apis/define-kind.ts'
import type { Registry } from '../registry/registry.ts'
import type { Server } from '../server.ts'
import { StatusError } from '../status-error.ts'
import type { Selection } from '../storage/selection.ts'
import type { RequestContext } from './request-context.ts'

/** How long a read waits for the cache to reach the requested resourceVersion. */
const freshnessWaitMs = 3_000

/** Runs `read` once the cache has reached `resourceVersion`, or etcd's current revision if that is undefined. */
export function readCache(
  server: Server,
  registry: Registry,
  context: RequestContext,
  resourceVersion: number | undefined,
  read: () => void,
): void {
  if (resourceVersion === undefined) server.whenConsistent(registry, read, context.fail)
  else whenFresh(server, registry, context, resourceVersion, read)
}

/** Lists all matching objects in the cache. */
export function listCached(registry: Registry, selection: Selection): KubeList {
  const items = candidates(registry, selection).filter((object) => selection.matches(object))
  return listOf(registry, items, registry.storage.cache.resourceVersion)
}

function candidates(registry: Registry, { name, namespace, indexValue }: Selection): KubeObject[] {
  const { cache } = registry.storage
  if (indexValue !== undefined) return cache.withIndexValue(indexValue).map(([, object]) => object)
  if (name === undefined || (registry.kind.namespaced && namespace === '')) {
    const all: KubeObject[] = []
    cache.visit(namespace, '', (object) => all.push(object) > 0)
    return all
  }
  const object = cache.get(registry.keyOf(namespace, name))
  return object ? [object] : []
}

export function listOf(
  { kind }: Registry,
  items: readonly KubeObject[],
  revision: number,
  token?: string,
  remaining?: number,
): KubeList {
  return {
    kind: kind.custom?.listKind ?? `${kind.kind}List`,
    apiVersion: apiVersionOf(kind),
    metadata: {
      resourceVersion: String(revision),
      ...(token === undefined ? {} : { continue: token }),
      ...(remaining === undefined ? {} : { remainingItemCount: remaining }),
    },
    items,
  }
}

/** Runs `read` once the cache has reached `resourceVersion`. Fails the request if that takes too long. */
export function whenFresh(
  server: Server,
  registry: Registry,
  context: RequestContext,
  resourceVersion: number,
  read: () => void,
): void {
  const { cache } = registry.storage
  let timer: { cancel(): void } | undefined
  const giveUp = cache.whenFresh(resourceVersion, () => {
    timer?.cancel()
    try {
      read()
    } catch (error) {
      context.fail(error)
    }
  })
  if (resourceVersion <= cache.resourceVersion) return
  server.requestProgress(registry)
  timer = server.host.clock.after(freshnessWaitMs, () => {
    giveUp()
    context.fail(new StatusError(tooLargeResourceVersionStatus(resourceVersion, cache.resourceVersion)))
  })
}

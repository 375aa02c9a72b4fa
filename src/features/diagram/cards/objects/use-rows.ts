import { useMemo } from 'react'
import { type ReadonlyMirror, useCluster } from '#src/state/cluster/cluster-store.ts'

/** Derives plain data from the cluster, and renders again only when its content changes. */
export function useRows<T>(derive: (cluster: ReadonlyMirror) => T): T {
  const json = useCluster((cluster) => JSON.stringify(derive(cluster)))
  return useMemo(() => JSON.parse(json) as T, [json])
}

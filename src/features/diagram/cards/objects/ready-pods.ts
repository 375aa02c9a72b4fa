import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'

const counts = new WeakMap<ReadonlyMirror, ReadonlyMap<string, number>>()

/** How many of a workload's pods are ready now. Its own status follows only after its controller has acted. */
export function readyPodsOf(cluster: ReadonlyMirror, workload: string): number {
  const known = counts.get(cluster)
  if (known) return known.get(workload) ?? 0
  const found = new Map<string, number>()
  for (const uid of cluster.byPlural.get('pods') ?? []) {
    const { pod, owner = '' } = cluster.objects.get(uid) ?? {}
    if (pod?.look !== 'ready') continue
    for (const each of [owner, cluster.objects.get(owner)?.owner ?? '']) found.set(each, (found.get(each) ?? 0) + 1)
  }
  counts.set(cluster, found)
  return found.get(workload) ?? 0
}

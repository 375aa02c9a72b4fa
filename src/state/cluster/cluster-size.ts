// The largest cluster that a tab supports, and how a cluster compares with it.
import type { Topology } from '#workers/contract/topology.ts'
import type { ReadonlyMirror } from './cluster-store.ts'
import { isSystemNamespace } from './namespaces.ts'

/**
 * The heap of the page and the worker in bytes, from `npm run bench -- --only capacity`. A node includes its kube-proxy pod.
 * The budget is half of the 4 GiB that V8 can address, which leaves room for checkpoints, rollouts and garbage.
 */
const heap = { base: 12e6, perNode: 300e3, perPod: 64e3, budget: 2 * 2 ** 30 }

const workloads = ['deployments', 'replicasets', 'replicationcontrollers', 'statefulsets', 'daemonsets']

export type Excess = { readonly nodes: number; readonly pods: number; readonly maxPods: number }

/** The pods that fit beside this many nodes, rounded down to a hundred. */
export function maxPodsWith(nodes: number): number {
  const pods = (heap.budget - heap.base - nodes * heap.perNode) / heap.perPod
  return Math.max(0, Math.floor(pods / 100) * 100)
}

/** Counts desired replicas too, so that a workload is noticed before its pods exist. */
export function excessOf({ objects, byPlural, nodes }: ReadonlyMirror): Excess | undefined {
  let desired = 0
  for (const plural of workloads)
    for (const uid of byPlural.get(plural) ?? []) {
      const workload = objects.get(uid)
      if (!workload || isSystemNamespace(workload.namespace)) continue
      // A Deployment has counted the replicas of its ReplicaSets.
      if (!objects.get(workload.owner)?.replicas) desired += workload.replicas?.desired ?? 0
    }
  const pods = Math.max(desired, (byPlural.get('pods')?.length ?? 0) - nodes.size)
  const maxPods = maxPodsWith(nodes.size)
  return pods > maxPods ? { nodes: nodes.size, pods, maxPods } : undefined
}

/** Whether a checkpoint or a garbage collection can keep the worker busy for seconds. */
export function isLargeCluster({ machines, byPlural }: ReadonlyMirror): boolean {
  return machines.size > 100 || (byPlural.get('pods')?.length ?? 0) > 1000
}

export function nodeCountOf({ machines }: Topology): number {
  return machines.filter(({ role, image }) => !image && (role === 'worker' || role === 'control-plane')).length
}

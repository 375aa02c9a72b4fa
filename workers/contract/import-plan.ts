// A `kubectl get -o yaml` dump, prepared for a new cluster.
import type { TopologyMachine } from './topology.ts'

export type ImportPlan = {
  /** Without addresses, which the page assigns. Control plane nodes are not copied. */
  readonly workers: readonly Omit<TopologyMachine, 'address'>[]
  /** What to apply once the cluster is up: node labels, namespaces and the user's objects. */
  readonly manifest: string
  /** How many of the dump's objects are in the manifest, nodes not counted. */
  readonly copied: number
  /** How many were left out because the new cluster makes its own. */
  readonly skipped: number
}

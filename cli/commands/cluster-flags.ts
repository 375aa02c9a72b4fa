// The flags that `serve` and `run` share.
import type { TopologyKind } from '../../workers/cluster/topology.ts'
import { maxNodes } from '../../workers/sdk/arguments.ts'
import type { FlagDefaults, Flags } from '../flags.ts'

export const clusterFlags: FlagDefaults = { nodes: '3', topology: 'single', seed: '1' }

export const clusterUsage: string = `  --nodes N             Worker nodes, 0 to ${maxNodes} (default 3)
  --topology NAME       single: one control-plane node (default); stacked: three, each with etcd;
                        external: two, with three etcd machines; cloud: one, with a cloud provider
  --seed N              Seed of all random choices (default 1)`

export function clusterOptions(flags: Flags): { nodes: number; topology: TopologyKind; seed: number } {
  return {
    nodes: flags.integer('nodes', 0, maxNodes),
    topology: flags.choice('topology', ['single', 'stacked', 'external', 'cloud']),
    seed: flags.integer('seed'),
  }
}
